using System.Security.Cryptography;
using System.Text;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Security;
using Microkernel.Cli.Doctor;
using Microkernel.Cli.Failures;
using Microkernel.Setup.V1;
using Microkernel.V1;

namespace Microkernel.Cli.Bootstrap;

/// <summary>
/// Creates a cluster for the browser that has the setup key. Other users of this host reach the port too.
/// </summary>
internal sealed class BrowserSetup(CommandSession session, NodeOptions options, string cluster)
    : SetupService.SetupServiceBase
{
    private static readonly TimeSpan TokenLifetime = TimeSpan.FromHours(1);

    private readonly TaskCompletionSource _finished = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private FirstNode? _founded;

    /// <summary>Gets the secret that the printed address carries.</summary>
    public string Key { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Gets a task that ends when the browser has its token.</summary>
    public Task Finished => _finished.Task;

    /// <inheritdoc/>
    public override Task<GetDefaultsResponse> GetDefaults(GetDefaultsRequest request, ServerCallContext context) =>
        AnswerAsync(
            context, async () => new GetDefaultsResponse
            {
                Defaults = new()
                {
                    Cluster = cluster,
                    Node = options.Name(session),
                    Addresses = string.Join(", ", options.Addresses(session)),
                },
                Warnings = { await HostChecks.WarnNewNodeAsync(new NodeSettings(), context.CancellationToken) },
            });

    /// <inheritdoc/>
    public override Task<FoundClusterResponse> FoundCluster(FoundClusterRequest request, ServerCallContext context) =>
        AnswerAsync(
            context, async () =>
            {
                var node = new FirstNode(
                    NodeOptions.CheckName("cluster", request.Cluster), NodeOptions.CheckName("node", request.Node),
                    HostAddresses.Of(request.Addresses, "addresses"));
                lock (_lock)
                {
                    // --force is for a former cluster, not for a second click.
                    options.Setup(session).CheckFree(options.Force(session) && _founded is null);
                    node.Write(session, options);
                    _founded = node;
                }

                var nextStep = await CoreService.StartAsync(
                    options.Setup(session).ConfigurationFile, options.Starts(session), CancellationToken.None);
                session.Remark($"Cluster {node.Cluster} was created on {node.Name}. {nextStep}");
                return new FoundClusterResponse { NextStep = nextStep ?? string.Empty };
            });

    /// <inheritdoc/>
    public override Task<FinishResponse> Finish(FinishRequest request, ServerCallContext context) =>
        AnswerAsync(context, async () =>
        {
            var node = _founded ?? throw new CommandFailure(ExitCodes.Refused, "No cluster has been created yet.");
            await FirstNode.WaitUntilItLeadsAsync(session, context.CancellationToken);
            var wanted =
                new CreateTokenRequest { Role = "admin", Name = "setup", Lifetime = TokenLifetime.ToDuration() };
            var made = await session.CallAsync(
                "Making a token",
                (invoker, call) => new IdentityService.IdentityServiceClient(invoker).CreateTokenAsync(wanted, call),
                context.CancellationToken);
            _finished.TrySetResult();
            return new FinishResponse { Url = $"https://{node.Addresses[0]}/", Token = made.Token };
        });

    private async Task<T> AnswerAsync<T>(ServerCallContext context, Func<Task<T>> answer)
    {
        var given = context.RequestHeaders.GetValue("authorization") ?? string.Empty;
        if (!CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes($"Bearer {Key}")))
        {
            throw new RpcException(
                new Status(StatusCode.Unauthenticated, "Open the whole address that 'mkctl init --browser' printed."));
        }

        try
        {
            return await answer();
        }
        catch (Exception e) when (e is CommandFailure or IOException or UnauthorizedAccessException)
        {
            var code = e is CommandFailure { ExitCode: ExitCodes.Usage }
                ? StatusCode.InvalidArgument
                : StatusCode.FailedPrecondition;
            throw new RpcException(new Status(code, e.Message));
        }
    }
}
