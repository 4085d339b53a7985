/** What would not arrive as it is: Terraform and cdktf read templates, and Terraform normalises Unicode. */
const fragile = /[$%#&](?=\{)|[^ -~]/g;

/** Charts as they are announced to replicas: JSON in ASCII, by their names, in the order of the file. */
export function chartsText(charts: readonly { readonly name?: string | undefined }[]): string {
  return asciiJson(Object.fromEntries(charts.map(({ name, ...chart }) => [name, chart])));
}

/** JSON that arrives in the metadata of an instance byte for byte. */
export function asciiJson(value: object): string {
  return JSON.stringify(value).replace(fragile, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
