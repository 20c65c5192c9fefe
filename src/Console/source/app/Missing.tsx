import { PageHeading } from "../components/Page";
import { to } from "./route";

/** For an address that leads nowhere. */
export const Missing = ({ what }: { what: string }) => (
  <>
    <PageHeading title="Not found" />
    <p>
      There is no {what}. <a href={to()}>Back to the overview</a>
    </p>
  </>
);
