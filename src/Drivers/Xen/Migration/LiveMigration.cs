using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Domains;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Migration;

/// <summary>
/// Moves a running domain to another host: xl copies its memory while it runs, and stops it for the rest.
/// </summary>
internal static class LiveMigration
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long the last part may continue when the time is up: cut there, the domain would run nowhere.
    /// </summary>
    private static readonly TimeSpan LastPartMax = TimeSpan.FromMinutes(1);

    /// <exception cref="ResourceActionException">It did not move; the result says whether it runs on here.</exception>
    public static async Task RunAsync(
        string name, string host, MigrationTransport transport, CancellationToken cancellationToken)
    {
        using var end = new CancellationTokenSource();
        string[] arguments = ["migrate", "-s", transport.Command, name, host];
        var migration = Xl.Patient.TryRunAsync(end.Token, arguments);
        await EndInTimeAsync(name, migration, end, cancellationToken);
        ToolResult result;
        try
        {
            result = await migration;
        }
        catch (OperationCanceledException)
        {
            throw await FailureAsync(name, host, "ran out of time and was broken off");
        }
        if (result.ExitCode != 0)
        {
            throw await FailureAsync(name, host, Xl.Patient.Failure(result, arguments).Message);
        }
    }

    /// <summary>Breaks a migration off at the deadline, but only while the domain still runs here.</summary>
    private static async Task EndInTimeAsync(
        string name, Task migration, CancellationTokenSource end, CancellationToken deadline)
    {
        await Task.WhenAny(migration, Task.Delay(Timeout.Infinite, deadline));
        end.CancelAfter(LastPartMax);
        while (!migration.IsCompleted)
        {
            if (await DomainView.RunsAsync(name))
            {
                await end.CancelAsync();
            }

            await Task.WhenAny(migration, Task.Delay(LookInterval, CancellationToken.None));
        }
    }

    private static async Task<ResourceActionException> FailureAsync(string name, string host, string reason) =>
        await DomainView.RunsAsync(name)
            ? new ResourceActionException(new ResourceResult(
                Outcome.Failed, ResourceState.Started, $"{name} runs on here, it did not move to {host}: {reason}"))
            : new ResourceActionException(
                $"{name} no longer runs here, and it is not known whether it came to {host}: look at both with xl list: "
                    + reason);
}
