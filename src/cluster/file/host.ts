import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";
import { addressPattern } from "./cidr.ts";

/** A name as DNS has it (RFC 1123), in lower case as certificates are compared. */
const hostName = /^(?=.{1,253}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$/;
const number = /(^|\.)[0-9]+$/;

/** What is wrong with a host; undefined when nothing is. A name whose last part is a number would be read as an address. */
export function hostProblem(host: string): Problem | undefined {
  if (new RegExp(addressPattern).test(host) || (hostName.test(host) && !number.test(host))) return undefined;
  const message = `${quote(host)} is neither a DNS name in lower case nor an IPv4 address`;
  return {
    code: "Q095",
    message,
    remedy: "Write only the DNS name or the address, such as api.prod.example.com",
  };
}
