// The form for a repository of restic.
import { members, missingDriver, nameField, type Recipe, type Values } from "./recipe";

const isS3 = ({ location }: Values) => Boolean(location?.startsWith("s3:"));

export const repository: Recipe = {
  title: "A repository for backups",
  summary: "Small and encrypted backups of virtual machines, made with restic in a directory, by SFTP or in S3.",
  fields: [
    { ...nameField("Its name in the cluster."), placeholder: "nas" },
    {
      name: "location",
      label: "Location",
      help: "A directory that all hosts have mounted, sftp:USER@HOST:/PATH, or s3:HOST/BUCKET.",
      placeholder: "sftp:backup@nas:/srv/guests",
    },
    { name: "password", label: "Password", help: "Keep it outside the cluster too. Without it, no backup can be read.", isSecret: true },
    { name: "access_key_id", label: "Access key", help: "", when: isS3 },
    { name: "secret_access_key", label: "Secret key", help: "", when: isS3, isSecret: true },
  ],
  request: ({ name, location, password, access_key_id: accessKeyId, secret_access_key: secretAccessKey }) => ({
    case: "repository",
    value: { name, location, password, accessKeyId, secretAccessKey },
  }),
  missing: () => missingDriver("restic", (node) => members().includes(node)),
  needs: () => [
    "Each host has restic 0.17 or later. For SFTP, its root signs in with a key.",
    "If the repository is new, choose 'Create the repository' on its page afterwards.",
  ],
  result: ({ name }) => ["resource", name!],
};
