// Asks whether the browser lets the app reach devices in the local network.

/** Browsers have named the permission in two ways. */
const NAMES = ["local-network", "local-network-access"];

/** A browser without this permission allows it. One that does not apply it to WebRTC says "prompt", but never asks. */
export async function localNetworkAccess(): Promise<PermissionState> {
  for (const name of NAMES) {
    const status = await navigator.permissions
      .query({ name: name as PermissionName })
      .catch(() => null);
    if (status !== null) {
      return status.state;
    }
  }
  return "granted";
}
