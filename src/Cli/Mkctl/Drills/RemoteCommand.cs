using System.Text;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Drills;

/// <summary>One command on a host, followed through restarts of its core and sidecar, and through its reboot.</summary>
/// <param name="session">The command's session.</param>
/// <param name="node">The host's node.</param>
/// <param name="kept">Takes what it prints; null has that shown line by line.</param>
internal sealed class RemoteCommand(CommandSession session, string node, List<byte>? kept = null)
{
    /// <summary>A line that is longer is shown in pieces.</summary>
    private const int LineBytesMax = 4096;

    /// <summary>The sidecar of 0.4.0 gives this refusal no code.</summary>
    private const string StillRuns = "still runs, under process";

    private readonly List<byte> _line = [];
    private long _offset;
    private string _bootId = string.Empty;

    /// <summary>Gets the id under which the host knows it.</summary>
    public string Id { get; init; } = Guid.NewGuid().ToString("N");

    /// <summary>Gets its exit code; null before it has ended.</summary>
    public int? ExitCode { get; private set; }

    /// <summary>Gets whether the host has booted since it began.</summary>
    public bool HasBooted { get; private set; }

    /// <summary>Starts it and returns null, or says that the host is still busy with an earlier command.</summary>
    /// <exception cref="CommandFailure">The host does not take it.</exception>
    public async Task<string?> TryStartAsync(IReadOnlyList<string> command, CancellationToken cancellation)
    {
        _bootId = (await ReadAsync(cancellation)).BootId;
        var request = new StartHostCommandRequest { Node = node, Id = Id, Command = { command } };
        try
        {
            await session.Cluster.CallAsync(
                (invoker, options) => new DrillService.DrillServiceClient(invoker)
                    .StartHostCommandAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode is ExitCodes.Unreachable or ExitCodes.Timeout)
        {
            // A reboot may be quicker than the answer. The next look shows whether it began.
        }
        catch (CommandFailure e) when (e.Code == CallFailureCode.HostBusy
            || (e.ExitCode == ExitCodes.Refused && e.Message.Contains(StillRuns, StringComparison.Ordinal)))
        {
            return $"{node} is busy: {e.Message}";
        }

        return null;
    }

    /// <summary>
    /// Looks once, and shows what it has printed since the last look. A host that does not answer is no failure.
    /// </summary>
    public async Task LookAsync(CancellationToken cancellation)
    {
        GetHostCommandResponse answer;
        do
        {
            try
            {
                answer = await ReadAsync(cancellation);
            }
            catch (CommandFailure e)
                when (e.ExitCode is ExitCodes.Unreachable or ExitCodes.Timeout or ExitCodes.Refused)
            {
                return;
            }

            (HasBooted, ExitCode) = (answer.BootId != _bootId, answer.HasExitCode ? answer.ExitCode : null);
            _offset += answer.Output.Length;
            Show(answer.Output.Span);
        }
        while (!answer.Output.IsEmpty && ExitCode is null);

        if (ExitCode is not null && _line.Count > 0)
        {
            Show("\n"u8);
        }
    }

    private void Show(ReadOnlySpan<byte> output)
    {
        if (kept is not null)
        {
            kept.AddRange(output);
            return;
        }

        foreach (var one in output)
        {
            _line.Add(one);
            if (one == '\n' || _line.Count == LineBytesMax)
            {
                // Of a line that a progress meter has written over, the last state.
                session.Remark($"{node} | {Encoding.UTF8.GetString([.. _line]).TrimEnd().Split('\r')[^1]}");
                _line.Clear();
            }
        }
    }

    private Task<GetHostCommandResponse> ReadAsync(CancellationToken cancellation) => session.Cluster.CallAsync(
        (invoker, options) => new DrillService.DrillServiceClient(invoker).GetHostCommandAsync(
            new GetHostCommandRequest { Node = node, Id = Id, Offset = _offset }, options),
        cancellation, isRead: true);
}
