using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>Reports how much of a guest's memory the destination has.</summary>
internal static class MigrationProgress
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>Reads the output of "virsh domjobinfo --rawstats"; null if it has no figures. Pure.</summary>
    public static long? PercentOf(string statistics)
    {
        return ValueOf("memory_total") is > 0 and var total ? 100 - (100 * ValueOf("memory_remaining") / total) : null;

        long? ValueOf(string name) => statistics.Split('\n').Select(line => line.Split(':'))
            .Select(pair => pair[0] == name && long.TryParse(pair[^1], out var value) ? value : (long?)null).Max();
    }

    /// <summary>Publishes the progress until the migration has ended, and ends as that does.</summary>
    public static async Task FollowAsync(
        Task migration, string guest, string peer, Hypervisor hypervisor, IStatePublisher state)
    {
        for (long percent = 0; !migration.IsCompleted;)
        {
            state.Publish(new AttributeChange { Name = $"progress:{guest}", Value = $"{percent} migrating to {peer}" });
            await migration.WaitAsync(Interval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!migration.IsCompleted)
            {
                var statistics = await hypervisor.TryVirshAsync(Interval * 3, "domjobinfo", "--rawstats", guest);
                percent = PercentOf(statistics ?? "") ?? percent;
            }
        }

        state.Publish(new AttributeChange { Name = $"progress:{guest}" });
        await migration;
    }
}
