import { to } from "../app/route";
import { halvesOf, poolNames, sizeText } from "./pools";

/** The free space of each pool, host by host. */
export const PoolList = () => (
  <ul class="list">
    {poolNames().flatMap((pool) =>
      halvesOf(pool).map(({ node, size, free }) => (
        <li key={`${pool} ${node}`}>
          <a href={to("resource", pool)}>{pool}</a> on {node}:{" "}
          {size === 0 ? (
            "not available"
          ) : (
            <>
              <meter min={0} max={size} value={size - free} aria-label={`Space of ${pool} in use on ${node}`} /> {sizeText(free)} of{" "}
              {sizeText(size)} free
            </>
          )}
        </li>
      )),
    )}
  </ul>
);
