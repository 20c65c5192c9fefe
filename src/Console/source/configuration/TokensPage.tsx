import { timestampDate, type Timestamp } from "@bufbuild/protobuf/wkt";
import { useState } from "preact/hooks";
import { IdentityService, type CertificateInfo, type TokenInfo } from "../../generated/microkernel/v1/identity_pb.js";
import { identity } from "../api/clients";
import { wordsFor } from "../api/failures";
import { teamRoles } from "../api/session";
import { isChangeable } from "../api/status";
import { useAnswer } from "../api/useAnswer";
import { Answered, PageHeading, Panel } from "../components/Page";
import { told, type Action } from "../components/question";
import { Table } from "../components/Table";
import { isRepeated, useOnce } from "../components/useOnce";
import { naturally, some } from "../components/words";

const roles = {
  viewer: "viewer: only looks",
  "resource-restarter": "resource-restarter: restarts resources with certain labels",
  "resource-operator": "resource-operator: also stops and starts them",
  operator: "operator: moves and fences",
  admin: "admin: changes everything",
};

const lifetimes = [
  [8, "8 hours"],
  [1, "1 hour"],
  [24, "1 day"],
  [168, "7 days"],
  [720, "30 days"],
] as const;

const until = (time: Timestamp | undefined) =>
  time && timestampDate(time).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
const roleOf = ({ role, selector }: TokenInfo | CertificateInfo) => (selector ? `${role} of ${selector}` : role);
const byName = <T extends { name: string }>(all: readonly T[]) => all.toSorted((one, other) => naturally(one.name, other.name));

function deleteTokens(tokens: readonly TokenInfo[]): Action {
  const named = some(
    tokens.map(({ name, id }) => name || id),
    "token",
  );
  return {
    label: "Delete",
    needs: IdentityService.method.deleteToken,
    question: { title: `Delete the token of ${named}?`, text: ["Anyone who uses it is signed out at once."] },
    run: async () => {
      for (const { id } of tokens) await identity.deleteToken({ id });
      return `Deleted: ${named}.`;
    },
  };
}

const revoke = ({ name, serial }: CertificateInfo): Action => ({
  label: "Revoke",
  needs: IdentityService.method.revokeCertificate,
  question: { title: `Revoke this certificate of ${name}?`, text: ["All nodes close the connections that use it."], typed: name },
  run: async () => {
    await identity.revokeCertificate({ certificate: serial, reason: "asked for in the console" });
    return `The certificate of ${name} is revoked.`;
  },
});

/** Who may call the cluster. */
export function TokensPage() {
  const tokens = useAnswer("tokens", (call) => identity.listTokens({}, call), told.value);
  const certificates = useAnswer("certificates", (call) => identity.listCertificates({}, call), told.value);
  return (
    <>
      <PageHeading title="Tokens">The users, programs and joining hosts that have access to the cluster.</PageHeading>
      {isChangeable() && <NewToken />}
      <Panel title="Valid tokens">
        <Answered answer={tokens}>
          {(answer) => (
            <Table
              rows={byName(answer.tokens)}
              nameOf={({ name, id }) => `${name} ${id}`}
              offers={(chosen) => [deleteTokens(chosen)]}
              empty="There are none."
              columns={[
                { title: "For", cell: ({ name, id }) => name || id },
                { title: "Role", cell: roleOf },
                { title: "Valid until", cell: ({ notAfter }) => until(notAfter) },
                { title: "Made by", minor: true, cell: ({ createdBy }) => createdBy },
              ]}
            />
          )}
        </Answered>
      </Panel>
      <Panel title="Certificates">
        <Answered answer={certificates}>
          {(answer) => (
            <Table
              rows={byName(answer.certificates.filter(({ revoked }) => !revoked))}
              nameOf={({ name, serial }) => `${name} ${serial}`}
              empty="There are none."
              offers={(chosen) => (chosen.length === 1 && chosen[0]!.role !== "node" ? [revoke(chosen[0]!)] : [])}
              columns={[
                { title: "For", cell: ({ name }) => name },
                { title: "Role", cell: roleOf },
                { title: "Valid until", cell: ({ notAfter }) => until(notAfter) },
              ]}
            />
          )}
        </Answered>
      </Panel>
    </>
  );
}

function NewToken() {
  const [role, setRole] = useState("viewer");
  const [made, setMade] = useState<readonly { name: string; token: string }[]>([]);
  const once = useOnce();

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void once(() => make(new FormData(event.currentTarget as HTMLFormElement)));
  }

  async function make(form: FormData): Promise<void> {
    const text = (name: string) => String(form.get(name) ?? "").trim();
    try {
      const lifetime = { seconds: 3_600n * BigInt(text("hours")) };
      const { token } = await identity.createToken({ role, name: text("name"), selector: text("selector"), lifetime });
      setMade((last) => [{ name: text("name"), token }, ...last]);
      told.value = { text: `The token for ${text("name")} was created.`, failed: false };
    } catch (error) {
      told.value = { text: wordsFor(error), failed: true };
    }
  }

  return (
    <Panel title="New token">
      <form class="filter" onSubmit={submit}>
        <label>
          For whom
          <input class="short" name="name" required autocomplete="off" spellcheck={false} />
        </label>
        <label>
          Role
          <select value={role} onChange={(event) => setRole(event.currentTarget.value)}>
            {Object.entries(roles).map(([value, words]) => (
              <option key={value} value={value}>
                {words}
              </option>
            ))}
          </select>
        </label>
        {teamRoles.includes(role) && (
          <label>
            Labels
            <input class="short" name="selector" required placeholder="team=shop" autocomplete="off" />
          </label>
        )}
        <label>
          Valid for
          <select name="hours">
            {lifetimes.map(([hours, words]) => (
              <option key={hours} value={hours}>
                {words}
              </option>
            ))}
          </select>
        </label>
        <button type="submit" class="main" onClick={isRepeated}>
          Create token
        </button>
      </form>
      {made.map(({ name, token }) => (
        <div key={token} class="invitation">
          <pre tabIndex={0}>{token}</pre>
          <button type="button" onClick={() => navigator.clipboard.writeText(token)}>
            Copy
          </button>
          <span class="faint">The token for {name} is shown only now.</span>
        </div>
      ))}
    </Panel>
  );
}
