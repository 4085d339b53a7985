import { bzip2 } from "./bzip2.ts";
import { tar } from "./tar.ts";

/** The digits of Python's `b85decode`, with `,` for `+` and `.` for `{`: cdktf and Terraform would look for tokens and templates there. */
const digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz!#$%&()*,-;<=>?@^_`.|}~";

/** Returns files as a .tar.bz2 in base85, in lines of 2,000 letters. */
export function pack(files: readonly (readonly [name: string, text: string])[]): string {
  return base85(bzip2(tar(files))).replace(/.{2000}(?=.)/g, "$&\n");
}

function base85(data: Buffer): string {
  const padded = Buffer.concat([data, Buffer.alloc(3)]);
  let text = "";
  for (let at = 0; at < data.length; at += 4) {
    const word = padded.readUInt32BE(at);
    for (const weight of [52_200_625, 614_125, 7225, 85, 1]) text += digits[Math.floor(word / weight) % 85];
  }
  return text.slice(0, data.length + Math.ceil(data.length / 4));
}
