// Where a guest's scheduled backups go.
import { specOf } from "../api/objects";
import { head } from "../api/status";

/** Returns a directory, or a repository's name with a colon. */
export function targetOf(guest: string): string | undefined {
  const { "backup-repository": repository, "backup-directory": directory } = specOf("resource", guest)?.parameters ?? {};
  return repository ? `${repository}:` : directory;
}

/** Returns the path of its own backups there, which stands for the newest one. */
export function backupsOf(guest: string): string | undefined {
  const spec = specOf("resource", guest);
  const target = targetOf(guest)?.replace(/([^:])\/?$/, "$1/");
  return spec?.parameters.follows || (target && `${target}${head.value?.cluster}/${spec?.instanceName || guest}`);
}
