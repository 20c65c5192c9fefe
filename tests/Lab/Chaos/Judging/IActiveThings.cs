namespace Microkernel.EndToEnd.Chaos.Judging;

/// <summary>What is active on one host, of the things that only one host may have.</summary>
internal interface IActiveThings
{
    string Name { get; }

    /// <summary>
    /// Returns what is active and by what it is known again, as the process; nothing while the host is off.
    /// </summary>
    Task<Dictionary<string, string>> LookAsync(CancellationToken cancellationToken);
}
