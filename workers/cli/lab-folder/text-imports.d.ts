/** The bundler replaces an import that ends in `?raw` with the text of the file. */
declare module '*.d.ts?raw' {
  const text: string
  // biome-ignore lint/style/noDefaultExport: The bundler provides the text as the default export.
  export default text
}
