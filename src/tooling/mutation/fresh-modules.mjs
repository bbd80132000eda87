// A module hook. Importing a file with `?copy=2` evaluates it again, together with the project's files that it imports.

/** @type {(parent: string | undefined, url: string) => string} */
const inheritCopy = (parent, url) =>
  url.startsWith('file:') && !/\/node_modules\/|\?/.test(url) ? url + (parent?.match(/\?copy=\d+$/)?.[0] ?? '') : url

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, nextResolve) {
  const withCopy = (/** @type {import('node:module').ResolveFnOutput} */ found) => ({
    ...found,
    url: inheritCopy(context.parentURL, found.url),
  })
  const found = nextResolve(specifier, context)
  return found instanceof Promise ? found.then(withCopy) : withCopy(found)
}
