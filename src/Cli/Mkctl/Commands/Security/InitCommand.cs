using System.CommandLine;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Doctor;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;

namespace Microkernel.Cli.Commands.Security;

/// <summary><c>mkctl init</c>: creates a cluster on this host, or writes the files of all initial nodes.</summary>
internal sealed class InitCommand : ClusterCommand
{
    private readonly Argument<string?> _cluster = new("CLUSTER")
    {
        Description = "Name of the cluster; with --browser it may be left out.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _browser = new("--browser")
    {
        Description = "Print the address of a page on this host that creates the cluster, and wait until that is done.",
    };

    private readonly NodeOptions _node = new();

    private readonly Option<string[]> _member = new("--member")
    {
        Description =
            "Initial member, name=ID@host:port[,host:port][!witness]; once for each. Writes the files of all of "
                + "them below --output-dir instead of creating the cluster on this host.",
        HelpName = "MEMBER",
    };

    private readonly Option<string?> _output = new("--output-dir")
    {
        Description = "Directory for the files of --member, one directory for each node.",
        HelpName = "DIRECTORY",
    };

    private readonly Option<uint?> _invite = OptionValues.Count(
        "--invite", "Number of join commands to print for further nodes. Default: 1 on a terminal, otherwise 2.");

    /// <summary>Creates the command.</summary>
    public InitCommand(CommandEnvironment environment)
        : base(
            "init", "Create a cluster: its certificate authority, and certificates for this node and an administrator.",
            environment)
    {
        Add(_cluster);
        _node.AddTo(this);
        Add(_member);
        Add(_output);
        Add(_invite);
        Add(_browser);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl init office", "On the first node; prints what to run on the others."),
        ("mkctl init --browser", "Creates the cluster from the web console instead."),
        ("mkctl init office --address 10.20.1.1,10.20.2.1", "With two networks, tried in turn."),
        ("mkctl init office --member a=1@10.0.0.1:7400 --output-dir /root/office",
            "Files of the initial nodes, each to be copied to its /etc/microkernel."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_browser))
        {
            await FoundInBrowserAsync(session, cancellation);
            return ExitCodes.Ok;
        }

        var cluster = NodeOptions.CheckName(
            "CLUSTER",
            session.OptionalValue(_cluster)
                ?? throw CommandFailure.Usage("CLUSTER", null, "name the cluster, or use --browser"));
        if (session.Value(_member) is { Length: > 0 } members)
        {
            WriteAll(session, cluster, members);
            return ExitCodes.Ok;
        }

        var (setup, name, addresses) = (_node.Setup(session), _node.Name(session), _node.Addresses(session));
        setup.CheckFree(_node.Force(session));
        var context = new FirstNode(cluster, name, addresses).Write(session, _node);
        var toDo = await CoreService.StartAsync(setup.ConfigurationFile, _node.Starts(session), cancellation);
        var lines = toDo is null ? await InviteAsync(session, cancellation) : [];
        var answer = StructuredResult.Of(
            ("cluster", cluster), ("node", name), ("settings", setup.ConfigurationFile), ("pki", setup.Pki.Path),
            ("certificate", setup.Pki.AdminCertificate), ("context", context ?? string.Empty),
            ("join", lines));
        session.Print(answer, lines, () =>
        {
            session.Out.WriteLine($"Cluster {cluster} was created on {name} ({string.Join(", ", addresses)}).");
            session.Out.WriteLine($"Settings: {setup.ConfigurationFile}. Keys and certificates: {setup.Pki.Path}.");
            session.Out.WriteLine(context is null
                ? $"Your certificate: {setup.Pki.AdminCertificate}."
                : $"Your certificate: {setup.Pki.AdminCertificate}; context '{cluster}' in {context}.");
            lines.ForEach(session.Out.WriteLine);
        });
        session.Remark(toDo is not null
            ? $"{toDo}\nThen 'mkctl node add NAME' prints what to run on each further node."
            : "The core is running. Each join command lets one host join within the next hour; 'mkctl node add "
            + "NAME' prints more.");
        await HostChecks.RemarkOnNewNodeAsync(
            session, setup.ConfigurationFile, _node.IsWitness(session) ? null : name, cancellation);
        return ExitCodes.Ok;
    }

    private Task FoundInBrowserAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_member) is { Length: > 0 })
        {
            throw CommandFailure.Usage("--browser", null, "creates the cluster on this host: leave out --member");
        }

        _node.Setup(session).CheckFree(_node.Force(session));
        return SetupServer.RunAsync(
            session, new BrowserSetup(session, _node, session.OptionalValue(_cluster) ?? string.Empty), cancellation);
    }

    /// <summary>Waits until this node alone is the cluster, and makes the lines that others join with.</summary>
    private async Task<List<string>> InviteAsync(CommandSession session, CancellationToken cancellation)
    {
        await FirstNode.WaitUntilItLeadsAsync(session, cancellation);
        var lines = new List<string>();
        for (var i = 0; i < (session.Value(_invite) ?? (session.Terminal.OutIsTerminal ? 1u : 2u)); i++)
        {
            lines.Add(
                await JoinCommandLine.CreateAsync(session, node: null, isWitness: false, lifetime: null, cancellation));
        }

        return lines;
    }

    private void WriteAll(CommandSession session, string cluster, string[] members)
    {
        using var bootstrap = new ClusterBootstrap(cluster, session.Terminal.Time);
        var output = session.Value(_output)
            ?? throw new CommandFailure(ExitCodes.Usage, "--member: needs --output-dir DIRECTORY too");
        output = Path.GetFullPath(output);
        var directories = new List<string>();
        for (var i = 0; i < members.Length; i++)
        {
            var (name, hosts) = Read(members[i]);
            var directory = Path.Combine(output, name);
            var here = new NodeSetup(
                Path.Combine(directory, "microkerneld.yaml"), new PkiDirectory(Path.Combine(directory, "pki")));
            here.CheckFree(_node.Force(session));
            bootstrap.WriteNode(here.Pki, name, hosts, carriesAuthority: i == 0);
            // Written here, used there: the directory of keys is the default one, or the one that is named.
            (here with { Pki = _node.Setup(session).Pki }).WriteConfiguration(
                cluster, name, members, joins: false, _node.Listen(session));
            directories.Add(directory);
        }

        var admin = new PkiDirectory(output);
        bootstrap.WritePerson(admin.AdminCertificate, admin.AdminKey, Role.Admin, "admin");
        // With the authority, the first node takes this certificate into the cluster's list.
        File.AppendAllText(
            new PkiDirectory(Path.Combine(directories[0], "pki")).FoundingAuthority,
            File.ReadAllText(admin.AdminCertificate));
        PemFiles.WritePublic(admin.Authorities, bootstrap.AuthorityPem);
        var rings = InitialRings.Of([.. members.Select(Read)]);
        var ringFile = rings.Count > 0 ? Path.Combine(output, "rings.yaml") : string.Empty;
        if (rings.Count > 0)
        {
            File.WriteAllText(ringFile, ManifestWriter.ToYaml(rings));
        }

        session.Print(
            StructuredResult.Of(
                ("directories", directories), ("certificate", admin.AdminCertificate), ("rings", ringFile)),
            directories, () => directories.ForEach(session.Out.WriteLine));
        session.Remark(
            $"Copy each directory to /etc/microkernel of its node. Your certificate: {admin.AdminCertificate}.");
        if (members.Length > 1)
        {
            session.Remark("Without a heartbeat ring a lost node is noticed late. " + (rings.Count > 0
                ? $"When the cores run: mkctl apply -f {ringFile} (the Helm chart declares the rings by itself)."
                : "A ring needs an IP address for each node. To declare one, see 'mkctl explain ring'."));
        }
    }

    private static (string Name, string[] Hosts) Read(string member)
    {
        var rest = member.Split('=', 2);
        var at = member.IndexOf('@', StringComparison.Ordinal);
        return rest.Length == 2 && at > 0 && CertificateSubject.IsName(rest[0])
            ? (rest[0], [.. member[(at + 1)..].Split('!')[0].Split(',').Select(HostAddresses.HostOf)])
            : throw CommandFailure.Usage("--member", member, "name=ID@host:port[,host:port][!witness]");
    }
}
