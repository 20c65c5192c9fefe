using Microkernel.Cli.Output;

namespace Microkernel.Cli.Help;

/// <summary>What a command's help says beyond its options. An indented paragraph keeps its layout.</summary>
internal static class HelpNotes
{
    private const string Verbatim = "    ";

    /// <summary>Gets the notes by the command's words after <c>mkctl</c>.</summary>
    public static IReadOnlyDictionary<string, string> ByCommand { get; } = new Dictionary<string, string>
    {
        ["status"] =
            """
            "all is well" means that there are no problems, every node is online, and every resource that is not
            disabled is running. With more than 40 resources, the status lists those that need attention and counts
            the rest. Objects with the same problem share one entry. Each pending request is listed with its obstacle,
            and with the command that withdraws it.

            With -o json, yaml or name, the exit code is 0 whenever there is an answer. Read the cluster's health from
            the fields quorate and problems[].severity.
            """,
        ["get"] =
            """
            The values of secrets are omitted, and applying the output leaves them unchanged. The output includes each
            object's revision, so that two people cannot overwrite each other's edits unnoticed.
            """,
        ["apply"] =
            """
            A manifest replaces the whole object: fields that you omit are reset to their defaults, and the command
            lists them. To change one field and keep the rest, use 'mkctl set' or 'mkctl edit'. Either all manifests are
            applied or none. If one has metadata.revision, the object must still be at that revision, or the command
            exits with 5.

            Maintenance, standby, 'mkctl node down', 'mkctl disable' and 'mkctl unmanage' are holds. A hold that you
            have set by a command or an edit is listed in metadata.holds, and a manifest that does not mention it leaves
            it in place, with a warning. End it by a command, or give the field a value, such as maintenance: false. A
            hold that a manifest has set ends when you remove it from the manifest.

            --prune stops the resources that it deletes, and is refused if no object in the manifests has the labels.
            --wait returns when the declared resources run, and the disabled and pruned ones have stopped. It does not
            wait for those that are unmanaged or in maintenance, and exits with 1 if a hold keeps one disabled.

            If you change a resource's name in a manifest, the old resource is stopped and a new one is started. The
            new one may first be found running, and then count as failed until 'mkctl cleanup'. To avoid both, run
            'mkctl rename' first.
            """,
        ["diff"] =
            """
            The value of a secret is never shown, but an administrator is told whether it differs. A resource that a
            hold keeps disabled against its manifest counts as a difference.
            """,
        ["cancel"] =
            """
            Other requests are withdrawn by the opposite command, such as 'mkctl unstandby'. A deletion cannot be
            withdrawn, and a fence device may still act on a request that it has accepted.
            """,
        ["fence"] = "Interrupting the command does not stop the fencing, unless you have given --expires.",
        ["job"] =
            """
            'mkctl node patch', 'mkctl rebalance', 'mkctl volume destroy', 'mkctl pool replace', 'mkctl md accept',
            'mkctl md forget', 'mkctl pool resolve', 'mkctl postgres delete', the restart of a database, and the
            commands that copy or put back a guest start a job. It continues if you lose your connection, if mkctl is
            killed, or if the node that runs it fails, but a database's restart ends when one of its hosts is lost.
            Ctrl-C in the original command cancels it, and 'mkctl restore' and 'mkctl recover' cancel all jobs. Only one
            patch or rebalancing runs at a time.

            If a node other than a witness lacks the package microkernel-jobs, mkctl takes the steps itself, and they
            stop when it ends.
            """,
        ["node patch"] =
            """
            Neither cancelling a patch nor its timeout interrupts a command that has begun on a host. Let it end before
            you bring the host back; a new patch waits for it. A patch starts no command or reboot during maintenance.
            If another node fails, the patch waits for it before it takes the next host. If a guest cannot migrate, the
            patch stops and the guest keeps running.
            """,
        ["context"] =
            """
            mkctl calls the first of these that is set: --server, --context, the variable MKCTL_CONTEXT, the current
            context, and the core on this host. The default port is 7400. If you omit a command's NODE argument, it
            calls the core on this host regardless of the current context. So do root's commands on the first node, as
            long as the context that 'mkctl init' saved lists only that host.

            Given several servers, mkctl tries the next one after 2 seconds without an answer. It sends a change to only
            one of them. If there is no leader, it retries for 5 seconds.

            The contexts are in ~/.config/mkctl/config.yaml, or below XDG_CONFIG_HOME. You may edit that file, and your
            comments are preserved:

                current: office
                contexts:
                  office:
                    servers: [vapp1:7400, "[fd00::2]:7400"]
                    ca: office/ca.crt      # beside this file, or absolute
                    cert: office/anna.crt
                    key: office/anna.key

            Instead of a certificate, you can supply a token in MKCTL_TOKEN, or as token: in a context. If there are
            both, the certificate decides who you are. For a cluster without TLS, set insecure: true in the context.
            """,
    };

    /// <summary>Returns the paragraphs of a command's notes; each is one line, unless it keeps its layout.</summary>
    public static IEnumerable<string> Of(string path) =>
        from paragraph in ByCommand.GetValueOrDefault(path)?.Split("\n\n") ?? []
        select IsVerbatim(paragraph) ? paragraph : paragraph.ReplaceLineEndings(" ");

    public static IEnumerable<string> Lines(string paragraph, int width) =>
        IsVerbatim(paragraph) ? paragraph.Split('\n') : TextWrap.Wrap(paragraph, width);

    private static bool IsVerbatim(string paragraph) => paragraph.StartsWith(Verbatim, StringComparison.Ordinal);
}
