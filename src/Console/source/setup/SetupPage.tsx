import { createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { useEffect, useState } from "preact/hooks";
import { SetupService, type FinishResponse, type GetDefaultsResponse } from "../../generated/microkernel/setup/v1/setup_pb.js";
import { wordsFor } from "../api/failures";
import { to } from "../app/route";

const setup = createClient(SetupService, createGrpcWebTransport({ baseUrl: location.origin }));

const fields = [
  ["cluster", "Name of the cluster", "Letters, digits, dots and dashes. It cannot be changed later."],
  ["node", "Name of this node", "Usually the host's name."],
  [
    "addresses",
    "Addresses of this node",
    "The addresses at which other hosts reach this one, separated by commas. With two networks, one can fail.",
  ],
] as const;

/** Founds a cluster on the host where `mkctl init --browser` serves this page, and leads over to the cluster's own console. */
export function SetupPage({ secret }: { secret: string }) {
  const call = { headers: { authorization: `Bearer ${secret}` } };
  const [host, setHost] = useState<GetDefaultsResponse>();
  const [progress, setProgress] = useState("");
  const [done, setDone] = useState<FinishResponse>();
  const [failure, setFailure] = useState("");
  useEffect(() => void setup.getDefaults({}, call).then(setHost, (error) => setFailure(wordsFor(error))), []);

  async function found(event: SubmitEvent) {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    setFailure("");
    setProgress("Creating keys and starting the core …");
    try {
      const { nextStep } = await setup.foundCluster(
        Object.fromEntries(fields.map(([name]) => [name, String(form.get(name)).trim()])),
        call,
      );
      setProgress(nextStep || "Waiting for the core …");
      setDone(await setup.finish({}, call));
    } catch (error) {
      setFailure(wordsFor(error));
      setProgress("");
    }
  }

  if (done) return <Founded {...done} />;
  const wrong = fields.find(([name]) => failure.startsWith(`${name}: `))?.[0];
  return (
    <main class="sign-in">
      <h1>New cluster</h1>
      {host && (
        <form onSubmit={found}>
          {fields.map(([name, label, help]) => (
            <div key={name}>
              <label>
                {label}
                <input
                  name={name}
                  defaultValue={host.defaults?.[name]}
                  required
                  spellcheck={false}
                  autocomplete="off"
                  aria-invalid={wrong === name}
                  aria-describedby={`${name}-help`}
                />
              </label>
              {wrong === name ? (
                <p id={`${name}-help`} class="failure" role="alert">
                  {failure.slice(name.length + 2)}
                </p>
              ) : (
                <p id={`${name}-help`} class="faint">
                  {help}
                </p>
              )}
            </div>
          ))}
          <button type="submit" class="main" disabled={progress !== ""}>
            Create the cluster
          </button>
        </form>
      )}
      <p role="status">{progress}</p>
      {failure && !wrong && (
        <p class="failure" role="alert">
          {failure}
        </p>
      )}
      {host && host.warnings.length > 0 && (
        <>
          <h2>To fix on this host</h2>
          <ul>
            {host.warnings.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </>
      )}
    </main>
  );
}

const Founded = ({ url, token }: FinishResponse) => (
  <main class="sign-in">
    <h1>The cluster is running</h1>
    <p>
      <a href={url + to("token", token)}>Continue in its console</a> to let further hosts join. You are signed in there for an hour.
    </p>
    <p class="faint">
      The browser warns about its certificate until you import <code>/etc/microkernel/pki/ca.crt</code> as an authority.
    </p>
  </main>
);
