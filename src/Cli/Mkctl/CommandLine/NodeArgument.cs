using System.CommandLine;
using System.Net.Sockets;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.CommandLine;

/// <summary>The argument that names a node. On a node itself it may be left out: then it is that one.</summary>
internal sealed class NodeArgument
{
    private readonly Argument<string?> _node = new("NODE")
    {
        Description = "Name of the node. Default: the node on this host.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <summary>Adds it to a command.</summary>
    public void AddTo(Command command) => command.Add(_node);

    /// <summary>Returns the node's name.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="mayBeRemote">Whether a single server on another host stands for its node too.</param>
    /// <exception cref="CommandFailure">None was given, and this is not asked of the core of this host.</exception>
    public async Task<string> ValueAsync(
        CommandSession session, CancellationToken cancellation, bool mayBeRemote = false)
    {
        if (session.OptionalValue(_node) is { } given)
        {
            return given;
        }

        // The context that 'mkctl init' saved names addresses, behind which any node may be.
        if (!session.IsClusterNamed && File.Exists(session.Terminal.LocalCore.EndPoint.ToString()))
        {
            session.ConnectTo(session.Terminal.LocalCore);
        }

        if (session.Cluster.Servers is not [var server]
            || !(mayBeRemote || server.EndPoint is UnixDomainSocketEndPoint))
        {
            throw CommandFailure.Usage("NODE", null, "name the node: it can be omitted only on the node itself");
        }

        var status = await session.ReadStatusAsync("Asking which node this is", cancellation);
        return status.Node;
    }
}
