// What the console uses of noVNC, which comes without types.
declare module "@novnc/novnc" {
  export default class RFB extends EventTarget {
    constructor(target: HTMLElement, channel: object);
    scaleViewport: boolean;
    sendCredentials(credentials: { password: string }): void;
    sendCtrlAltDel(): void;
  }
}
