// Starts workers from the page's own scripts. The page's policy forbids all others.

const policy = (
  globalThis as unknown as {
    trustedTypes?: {
      createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): string };
    };
  }
).trustedTypes?.createPolicy("fractality", {
  createScriptURL(url) {
    const address = new URL(url, import.meta.url);
    if (address.origin !== location.origin) {
      throw new TypeError("A worker must come from the daemon.");
    }
    return address.href;
  },
});

/** Starts a worker; `address` comes from `import address from "worker:./NAME.ts"`. */
export function ownWorker(address: string): Worker {
  return new Worker(ownScript(address));
}

/** Returns the address of a script beside this one, as the policy lets a worker have it. */
export function ownScript(address: string): string | URL {
  return policy?.createScriptURL(address) ?? new URL(address, import.meta.url);
}
