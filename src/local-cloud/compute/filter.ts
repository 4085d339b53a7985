import { notImplemented } from "../cloud-error.ts";
import type { Json } from "./collection.ts";

/** The items of a list that a filter lets through. Only one comparison is known: `FIELD = TEXT`, or `FIELD eq EXPRESSION`. */
export function filtered(items: readonly Json[], filter: string | undefined, path: string): readonly Json[] {
  if (!filter) return items;
  const [, field, operator, wanted] = /^\(?([\w.-]+) ?(=| eq ) ?"?([^\s"()]+)"?\)?$/.exec(filter) ?? [];
  if (field === undefined) throw notImplemented("GET", `${path}?filter=${filter}`);
  return items.filter((item) => {
    const value = String(field.split(".").reduce<unknown>((at, key) => Object(at)[key], item) ?? "");
    return operator === "=" ? value === wanted : new RegExp(`^(?:${wanted})$`).test(value);
  });
}
