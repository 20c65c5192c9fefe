import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { identity, refusals } from "../api/clients";
import { repeat } from "../api/connection";
import { followEvents } from "../api/events";
import { followIncidents } from "../api/incidents";
import { followObjects } from "../api/objects";
import { may, session, signOut } from "../api/session";
import { denial, followStatus, head, lostSince } from "../api/status";
import { CommandDialog } from "../commands/CommandDialog";
import { chosenCommand } from "../commands/commands";
import { PageHeading } from "../components/Page";
import { asked } from "../components/question";
import { QuestionDialog } from "../components/QuestionDialog";
import { Notice } from "../components/Notice";
import { Banners } from "./Banners";
import { Header } from "./Header";
import { Missing } from "./Missing";
import { Navigation } from "./Navigation";
import { pages } from "./pages";
import { route, to } from "./route";
import { SignIn } from "./SignIn";
import { useTab } from "./useTab";

/** Streams that are open do not say when a session ends. */
const sessionCheckMs = 20_000;

export function App() {
  switch (session.value.state) {
    case "starting":
      return <p class="faint">Connecting …</p>;
    case "out":
      return <SignIn reason={session.value.reason} />;
    default:
      return <Inside />;
  }
}

function Inside() {
  const [isMenuOpen, setMenuOpen] = useState(false);
  const [name = "", first = ""] = route.value;
  const page = pages.get(name);
  const address = page?.keeps ? name : route.value.join("/");
  const hasStatus = head.value !== undefined;
  useTab(page?.title ?? first);
  useEffect(() => {
    const end = new AbortController();
    refusals.addEventListener("refused", () => session.value.state === "in" && signOut("Your session has ended."), { signal: end.signal });
    for (const follow of [followStatus, followObjects, followEvents, followIncidents]) void follow(end.signal);
    return () => end.abort();
  }, []);
  useEffect(() => {
    // Where somebody went by a link, the keyboard and a screen reader go too.
    scrollTo(0, 0);
    document.querySelector<HTMLElement>("h1")?.focus({ preventScroll: true });
    setMenuOpen(false);
    const end = new AbortController();
    void repeat(end.signal, (signal) => identity.getCaller({}, { signal }), sessionCheckMs);
    return () => {
      end.abort();
      asked.value = undefined;
      chosenCommand.value = undefined;
    };
  }, [address]);
  return (
    <div class={`shell${lostSince.value ? " stale" : ""}${isMenuOpen ? " menu-open" : ""}`}>
      <Header isMenuOpen={isMenuOpen} toggleMenu={() => setMenuOpen(!isMenuOpen)} />
      <Navigation />
      <main id="main">
        <Banners />
        <div class="content">{hasStatus ? <Page key={address} /> : <Waiting />}</div>
      </main>
      <Notice />
      <QuestionDialog />
      <CommandDialog />
    </div>
  );
}

const Waiting = () =>
  denial.value ? (
    <p class="failure" role="alert">
      The console needs a role that may follow the status. {denial.value}
    </p>
  ) : (
    <p class="faint">{lostSince.value ? "The node does not answer. Trying again …" : "Reading the status …"}</p>
  );

function Page() {
  const [fault] = useErrorBoundary();
  const [name = "", first = "", second = ""] = route.value;
  const page = pages.get(name);
  if (fault) return <Refusal title="This page cannot be shown" text={`It has a fault: ${fault}.`} />;
  if (!page) return <Missing what={`page ${name}`} />;
  if (page.needs && !may(page.needs)) return <Refusal title="Not for your role" text="Your role may not use this page." />;
  return page.show(first, second);
}

const Refusal = ({ title, text }: { title: string; text: string }) => (
  <>
    <PageHeading title={title} />
    <p>
      {text} <a href={to()}>Back to the overview</a>
    </p>
  </>
);
