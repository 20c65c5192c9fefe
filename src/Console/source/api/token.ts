// The token that somebody signed in with. It belongs to this tab and ends with it. It is not a cookie: browsers send those to
// every port of a host, and so to each web server that the cluster runs there.
const key = "token";
const channel = new BroadcastChannel("microkernel");

export const readToken = () => sessionStorage.getItem(key) ?? "";

export function keepToken(token: string): void {
  if (token) sessionStorage.setItem(key, token);
  else sessionStorage.removeItem(key);
}

/** Asks the other tabs of this page for their token, so that a link can be opened in a new one. A busy tab answers late. */
export const askForToken = (): void => channel.postMessage("ask");

/** Calls back with a token that another tab offers while this one has none. */
export function onOffered(act: (token: string) => void): void {
  channel.addEventListener("message", ({ data }) => typeof data?.token === "string" && !readToken() && act(data.token));
}

/** Says in all tabs that this person has signed out. */
export function dropToken(): void {
  keepToken("");
  channel.postMessage("drop");
}

/** Says in all tabs that somebody is at the screen. */
export const tellAwake = () => channel.postMessage("awake");

export function onAwake(act: () => void): void {
  channel.addEventListener("message", ({ data }) => data === "awake" && act());
}

export function onDropped(act: () => void): void {
  channel.addEventListener("message", ({ data }) => {
    if (data === "ask" && readToken()) channel.postMessage({ token: readToken() });
    else if (data === "drop" && readToken()) {
      keepToken("");
      act();
    }
  });
}
