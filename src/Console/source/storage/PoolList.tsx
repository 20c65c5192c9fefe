import { isChangeable, resources } from "../api/status";
import { to } from "../app/route";
import { Commands } from "../commands/Commands";
import { Offers } from "../components/Offers";
import { destroyVolume, poolJobs } from "../jobs/storageJobs";
import { halvesOf, keptIn, poolNames, sizeText } from "./pools";

/** The free space of each pool, host by host, and the data that deleted volumes have left in it. */
export const PoolList = () => (
  <>
    {poolNames().map((pool) => (
      <Pool key={pool} pool={pool} />
    ))}
  </>
);

const Pool = ({ pool }: { pool: string }) => (
  <article aria-label={`Pool ${pool}`}>
    <ul class="list">
      {halvesOf(pool).map(({ node, size, free }) => (
        <li key={node}>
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
      ))}
      {keptIn(pool).map((volume) => (
        <li key={`volume ${volume}`} class="notice">
          <p>
            {pool} still has the data of the deleted volume {volume}.
          </p>
          {isChangeable() && <Offers offers={[{ ...destroyVolume(volume), label: `Destroy ${volume}` }]} />}
        </li>
      ))}
    </ul>
    <Commands resource={resources.value.find(({ name }) => name === pool)} others={poolJobs(pool)} />
  </article>
);
