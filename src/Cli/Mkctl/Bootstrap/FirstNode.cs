using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Security;
using Microkernel.Cli.Connection;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Identities;

namespace Microkernel.Cli.Bootstrap;

/// <summary>This host as the only node of a new cluster.</summary>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Name">Name of the node.</param>
/// <param name="Addresses">Where it is reached, <c>host:port</c>.</param>
internal sealed record FirstNode(string Cluster, string Name, IReadOnlyList<string> Addresses)
{
    /// <summary>Waits until the core of this host is the leader; the session calls it from then on.</summary>
    public static Task WaitUntilItLeadsAsync(CommandSession session, CancellationToken cancellation)
    {
        session.ConnectTo(ServerAddress.Default);
        return WaitOption.UntilAsync(
            session, "Waiting for the core", status => status.Leader.Length > 0 ? null : "it does not lead yet",
            cancellation);
    }

    /// <summary>
    /// Writes the authority, the certificates and the core's settings; returns the file of the saved connection, if
    /// any.
    /// </summary>
    public string? Write(CommandSession session, NodeOptions options)
    {
        var setup = options.Setup(session);
        using var bootstrap = new ClusterBootstrap(Cluster, session.Terminal.Time);
        bootstrap.WriteNode(setup.Pki, Name, Addresses.Select(HostAddresses.HostOf), carriesAuthority: true);
        bootstrap.WritePerson(setup.Pki.AdminCertificate, setup.Pki.AdminKey, Role.Admin, "admin");
        var witness = options.IsWitness(session) ? "!witness" : string.Empty;
        setup.WriteConfiguration(
            Cluster, Name, [$"{Name}=1@{string.Join(',', Addresses)}{witness}"], joins: false, options.Listen(session));
        return AdminContext.Write(Cluster, Addresses, setup.Pki, session.Terminal.Environment);
    }
}
