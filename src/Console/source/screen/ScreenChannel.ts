import { guests, patient } from "../api/clients";
import { wordsFor } from "../api/failures";

/** A connection to a guest's VNC server through the API, in the shape of the WebSocket that noVNC expects. */
export class ScreenChannel {
  binaryType = "arraybuffer";
  protocol = "";
  readyState: "connecting" | "open" | "closed" = "connecting";
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: ArrayBuffer }) => void) | null = null;
  onclose: ((event: { code: number }) => void) | null = null;
  onerror: (() => void) | null = null;
  password = "";

  private readonly ended = new AbortController();
  private address = { node: "", connection: "" };
  private unsent: number[] = [];
  private isSending = false;

  /** Connects, and returns why the connection has ended. */
  async run(node: string, guest: string): Promise<string> {
    const options = { ...patient, signal: this.ended.signal };
    try {
      const { connection, password } = await guests.openScreen({ node, guest }, options);
      this.address = { node, connection };
      this.password = password;
      this.readyState = "open";
      this.onopen?.();
      for await (const { data } of guests.readScreen(this.address, options)) this.onmessage?.({ data: data.slice().buffer });
      return "The guest has stopped or moved.";
    } catch (error) {
      return wordsFor(error);
    } finally {
      this.readyState = "closed";
      this.onclose?.({ code: 1000 });
    }
  }

  send(data: Uint8Array): void {
    this.unsent.push(...data);
    if (!this.isSending) this.flush().catch((error) => this.ended.abort(error));
  }

  close(): void {
    this.ended.abort();
  }

  /** Makes one call at a time, so that keys arrive in order. */
  private async flush(): Promise<void> {
    this.isSending = true;
    while (this.unsent.length > 0) await guests.writeScreen({ ...this.address, data: Uint8Array.from(this.unsent.splice(0)) });
    this.isSending = false;
  }
}
