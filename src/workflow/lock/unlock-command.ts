import { fileCommand } from "../../cluster/quote.ts";

/** The command with which a person releases a lock of Terraform's state. */
export function unlockCommand(file: string, id: string): string {
  return fileCommand("unlock", file, id);
}
