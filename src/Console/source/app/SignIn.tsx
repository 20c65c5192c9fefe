import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { repeat } from "../api/connection";
import { signIn } from "../api/session";
import { goToProvider, isSilent, type Methods, readMethods, tokenForPassword, wordsForSignIn } from "../api/signIn";
import { ownNode } from "../api/status";
import { Others } from "./Others";
import "./sign-in.css";

const retryMs = 2_000;

export function SignIn({ reason }: { reason: string }) {
  const [methods, setMethods] = useState<Methods | "silent">();
  useEffect(() => {
    const end = new AbortController();
    async function read(): Promise<void> {
      const answer = await readMethods();
      setMethods(answer);
      if (answer !== "silent") end.abort();
    }
    void repeat(end.signal, read, retryMs);
    return () => end.abort();
  }, []);
  return (
    <main class="sign-in entrance">
      <h1>Sign in</h1>
      <p class="faint">Microkernel at {location.host}</p>
      {reason && (
        <p class="reason" role="status">
          {reason}
        </p>
      )}
      {methods === "silent" ? (
        <p class="failure" role="alert">
          This node does not respond. This page keeps trying.
          <OtherNodes />
        </p>
      ) : (
        methods && <Ways {...methods} />
      )}
    </main>
  );
}

const OtherNodes = () => <Others than={ownNode.value} words="You can sign in at another node:" />;

function Ways({ password, openIdProvider }: Methods) {
  if (!password && !openIdProvider) {
    return (
      <>
        <ByToken />
        <p class="faint">
          For names and passwords, this node needs the service <code>microkernel-signin</code>.
        </p>
      </>
    );
  }
  return (
    <>
      {openIdProvider && <Form button={`Continue with ${openIdProvider}`} act={goToProvider} />}
      {openIdProvider && password && <p class="or faint">or with an account of this host</p>}
      {password && <ByPassword />}
      <details>
        <summary>Use a token</summary>
        <ByToken />
      </details>
      {password && (
        <details>
          <summary>Who can sign in?</summary>
          <p>Use an account of this host whose group has a role. With the default groups, root can make you an administrator with:</p>
          <pre tabIndex={0}>{"groupadd -f microkernel-admin\nusermod -aG microkernel-admin YOU"}</pre>
        </details>
      )}
    </>
  );
}

const ByPassword = () => (
  <Form button="Sign in" act={async (typed) => signIn(await tokenForPassword(typed("username"), typed("password")))}>
    <label>
      Name
      <input name="username" required autofocus autocomplete="username" autocapitalize="none" spellcheck={false} maxLength={128} />
    </label>
    <label>
      Password
      <input name="password" type="password" required autocomplete="current-password" />
    </label>
  </Form>
);

const ByToken = () => (
  <>
    <Form button="Sign in" act={(typed) => signIn(typed("token"))}>
      <label>
        Token
        <input name="token" type="password" required autocomplete="off" spellcheck={false} aria-describedby="how" />
      </label>
    </Form>
    <div id="how">
      <p>An administrator can create a token on any node:</p>
      <pre tabIndex={0}>mkctl token create --role operator --name YOU --lifetime 8h</pre>
      <p>You do not need a token if your browser has a client certificate for this cluster.</p>
    </div>
  </>
);

interface FormProps {
  button: string;
  act: (typed: (field: string) => string) => Promise<void>;
  children?: ComponentChildren;
}

/** One way to sign in, and why it failed. */
function Form({ button, act, children }: FormProps) {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<unknown>();

  async function submit(event: Event) {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const fields = new FormData(form);
    setBusy(true);
    setFailure(undefined);
    try {
      await act((field) => String(fields.get(field)));
    } catch (error) {
      setFailure(error);
      form.querySelector<HTMLInputElement>("[type=password]")?.select();
    }
    setBusy(false);
  }

  return (
    <form onSubmit={submit}>
      {children}
      {failure !== undefined && (
        <p class="failure" role="alert">
          {wordsForSignIn(failure)}
          {isSilent(failure) && <OtherNodes />}
        </p>
      )}
      <button type="submit" class="main" disabled={busy}>
        {busy ? "Signing in …" : button}
      </button>
    </form>
  );
}
