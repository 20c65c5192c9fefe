import { to } from "../app/route";
import { create } from "../configuration/actions";
import { EventList } from "../history/EventList";
import { Badge } from "../components/Badge";
import { PageHeading, Panel } from "../components/Page";
import { health } from "../problems/problems";
import { Problems } from "../problems/Problems";
import { Activity } from "./Activity";
import { FirstSteps } from "./FirstSteps";
import { IncidentNotice } from "./IncidentNotice";
import { Placement } from "./Placement";
import { Tiles } from "./Tiles";

/** The page that people keep open: it fits one screen. */
export const ClusterPage = () => (
  <div class="overview">
    <PageHeading
      title={
        <>
          <Badge {...health.value} /> {health.value.word}
        </>
      }
      offers={create("Add a resource", to("add"))}
    />
    <Activity />
    <IncidentNotice />
    <Tiles />
    <div class="halves">
      <div>
        <Problems />
        <Panel title="What happened last" offers={[{ label: "History", address: to("history") }]}>
          <EventList />
        </Panel>
      </div>
      <div>
        <FirstSteps />
        <Placement />
      </div>
    </div>
  </div>
);
