using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Addresses an administrator's request for a backup to the host that has to make it. Pure.</summary>
internal static class BackupOrder
{
    /// <exception cref="ResourceActionException">No host can make it.</exception>
    public static InstructResourceRequest For(StartGuestBackupRequest request, GetFactsResponse facts, string cluster)
    {
        var name = request.Guest;
        var found = facts.Resources.FirstOrDefault(one => one.Name == name && one.Agent == LibvirtCatalogue.Domain.Name)
            ?? throw new RpcException(new(StatusCode.NotFound, $"there is no guest named '{name}'"));
        var order = new InstructResourceRequest { Resource = name, Command = "admin-backup" };
        if (request.Directory.Length > 0)
        {
            order.Arguments["directory"] = request.Directory;
        }

        if (found.States.Keys.FirstOrDefault() is { } node)
        {
            return new(order) { Node = node };
        }

        var guest = GuestSpec.ReadLeniently(cluster, name, new(found.Parameters, AgentParameters.None.Values));
        var host = StoppedGuests.HostOf(guest, facts)
            ?? throw new ResourceActionException($"{name} is stopped, and {guest.Host} runs on no host");
        return StoppedGuests.Against(guest, facts, host) is { } reason
            ? throw new ResourceActionException($"{name} cannot be backed up: {reason}; see 'mkctl volume list'")
            : new(order) { Node = host, Resource = guest.Host, Arguments = { ["guest"] = name } };
    }

    /// <summary>A driver or core of 0.4.0 has no results, and passes the id as the reason.</summary>
    public static GuestBackupRun RunOf(InstructResourceRequest order, InstructResourceResponse answer) =>
        answer.Succeeded
            ? new() { Node = order.Node, Id = answer.Results.GetValueOrDefault("backup", answer.Reason), Percent = 0 }
            : new() { Node = order.Node, Failure = answer.Reason };
}
