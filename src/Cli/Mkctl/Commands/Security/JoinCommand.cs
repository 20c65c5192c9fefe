using System.CommandLine;
using Google.Protobuf;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Doctor;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.Security.Certificates;
using Microkernel.Security.Sealing;
using Microkernel.Security.Tls;
using Microkernel.Security.Tokens;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Security;

/// <summary><c>mkctl join</c>: takes this host into a cluster.</summary>
internal sealed class JoinCommand : ClusterCommand
{
    private readonly Argument<string> _token = new("TOKEN")
    {
        Description =
            "The join token from 'mkctl init', 'node add' or 'token create'. '-' reads it from standard input.",
    };

    private readonly NodeOptions _node = new();

    /// <summary>Creates the command.</summary>
    public JoinCommand(CommandEnvironment environment)
        : base("join", "Join this host to a cluster.", environment)
    {
        Add(_token);
        _node.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl join mk1.b2ZmaWNl...", "With the token of 'mkctl token create'."),
        ("mkctl join - --node vapp3 --address 10.20.1.3",
            "Reads the token from standard input, so that 'ps' does not show it."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var token = ReadToken(session);
        var setup = _node.Setup(session);
        setup.CheckFree(_node.Force(session));
        using var key = new KeyRequest();
        var request = new JoinRequest
        {
            Token = token.Id,
            Secret = token.Secret,
            Node = _node.Name(session),
            Addresses = { _node.Addresses(session) },
            AddressesAreDetected = _node.DetectsAddresses(session),
            Witness = _node.IsWitness(session),
            CertificateRequest = ByteString.CopyFrom(key.Request),
        };
        var answer = await JoinAsync(session, token, request, cancellation);
        PemFiles.WritePrivate(setup.Pki.Node, answer.Certificate + key.KeyPem + "\n");
        PemFiles.WritePublic(setup.Pki.Authorities, answer.Authorities);
        DataKeyFile.Write(
            setup.Pki.DataKeys,
            answer.DataKeys.Select(item => new Microkernel.Security.Sealing.DataKey(item.Id, item.Key.ToByteArray())));
        setup.WriteConfiguration(
            answer.Cluster, request.Node, answer.Members, joins: true, _node.Listen(session), answer.ClusterToken);
        File.Delete(setup.Pki.MemberCertificates);
        // Last, as a core that waits to rejoin then starts by the settings.
        File.Delete(setup.Pki.Members);
        var toDo = await CoreService.StartAsync(setup.ConfigurationFile, _node.Starts(session), cancellation);
        session.Print(
            StructuredResult.Of(
                ("cluster", answer.Cluster), ("node", request.Node), ("settings", setup.ConfigurationFile)),
            [$"Node/{request.Node}"],
            () => session.Out.WriteLine(
                $"{request.Node} belongs to cluster {answer.Cluster}."));
        session.Remark(toDo ?? "The core is running. Check it with 'mkctl status'.");
        await HostChecks.RemarkOnNewNodeAsync(
            session, setup.ConfigurationFile, request.Witness ? null : request.Node, cancellation);
        return ExitCodes.Ok;
    }

    private static async Task<JoinResponse> JoinAsync(
        CommandSession session, TokenText token, JoinRequest request, CancellationToken cancellation)
    {
        var authorities = await AuthorityFetcher.FetchAsync(token, cancellation);
        var tls = new TlsOptionsFactory(TlsIdentity.Trusting(authorities), token.Cluster, new TlsMetrics());
        using var cluster = new ClusterConnection(
            [.. token.Addresses.Select(address => ServerAddress.Parse(address, "TOKEN"))], new ClientCredentials(),
            TimeSpan.FromSeconds(30), session.Terminal.Time, tls);
        try
        {
            return await cluster.CallAsync(
                (invoker, options) => new IdentityService.IdentityServiceClient(invoker).JoinAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.IsDenied)
        {
            throw new CommandFailure(
                e.ExitCode, e.Message, $"For a new token, run 'mkctl node add {request.Node}' on a node.", e.Details);
        }
    }

    private TokenText ReadToken(CommandSession session)
    {
        var text = session.Value(_token);
        try
        {
            return TokenText.Parse(text == "-" ? InputValues.ReadLines(session.Terminal, ["TOKEN"])[0] : text);
        }
        catch (FormatException e)
        {
            throw new CommandFailure(ExitCodes.Usage, $"TOKEN: {e.Message}");
        }
    }
}
