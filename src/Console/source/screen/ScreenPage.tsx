import type RFB from "@novnc/novnc";
import { useEffect, useRef, useState } from "preact/hooks";
import { resources } from "../api/status";
import { PageHeading } from "../components/Page";
import { ScreenChannel } from "./ScreenChannel";

/** The screen, keyboard and mouse of a guest. It follows the guest to another host. */
export function ScreenPage({ name }: { name: string }) {
  const node = resources.value.find((resource) => resource.name === name)?.nodes[0];
  const frame = useRef<HTMLDivElement>(null);
  const [viewer, setViewer] = useState<RFB>();
  const [ending, setEnding] = useState("");
  const [attempt, setAttempt] = useState(0);

  useEffect(() => {
    setEnding("");
    setViewer(undefined);
    if (!node) return;
    const channel = new ScreenChannel();
    let isShown = true;
    void import("@novnc/novnc").then(async ({ default: Viewer }) => {
      if (!isShown || !frame.current) return;
      const opened = new Viewer(frame.current, channel);
      opened.scaleViewport = true;
      opened.addEventListener("connect", () => setViewer(opened));
      opened.addEventListener("credentialsrequired", () => opened.sendCredentials({ password: channel.password }));
      const reason = await channel.run(node, name);
      if (isShown) setEnding(reason);
    });
    return () => {
      isShown = false;
      channel.close();
    };
  }, [name, node, attempt]);

  const state = viewer ? `Connected to ${node}. Click the screen to type.` : `Connecting to ${node} …`;
  return (
    <>
      <PageHeading title={`Screen of ${name}`}>
        <span role="status">{node ? ending || state : `${name} is not running.`}</span>{" "}
        {ending ? (
          <button type="button" onClick={() => setAttempt(attempt + 1)}>
            Connect again
          </button>
        ) : (
          <button type="button" disabled={!viewer} onClick={() => viewer?.sendCtrlAltDel()}>
            Send Ctrl+Alt+Del
          </button>
        )}
      </PageHeading>
      <div class="screen" ref={frame} />
    </>
  );
}
