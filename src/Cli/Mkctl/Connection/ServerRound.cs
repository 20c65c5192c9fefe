namespace Microkernel.Cli.Connection;

/// <summary>One turn through the servers: which are left, and why the others were passed over.</summary>
/// <param name="servers">In the order in which they are asked.</param>
/// <param name="headStart">How long a server is waited for before the next one is asked too.</param>
/// <param name="time">The clock.</param>
internal sealed class ServerRound(IEnumerable<ServerAddress> servers, TimeSpan headStart, TimeProvider time)
{
    private readonly List<ServerAddress> _left = [.. servers.Distinct()];
    private readonly List<PassedOverException> _passed = [];

    /// <summary>Gets the servers that were not passed over.</summary>
    public IReadOnlyList<ServerAddress> Left => _left;

    /// <summary>Gets the others, each with its reason.</summary>
    public IReadOnlyList<PassedOverException> Passed => _passed;

    /// <summary>Tells whether a server was passed over for a reason.</summary>
    public bool Has(PassedOver why) => _passed.Exists(passed => passed.Why == why);

    /// <summary>Tells whether a server has neither answered nor been found unreachable.</summary>
    public bool MayBeBusy(ServerAddress server) =>
        !_passed.Exists(passed => passed.Server == server && passed.Why != PassedOver.Silent);

    /// <summary>Takes a server out of this round.</summary>
    public void PassOver(PassedOverException passed)
    {
        _left.Remove(passed.Server);
        _passed.Add(passed);
    }

    /// <summary>
    /// Returns the first answer of any server; null when all are passed over. A slow one is not given up when the next
    /// is asked, so a cluster whose servers are all busy still answers.
    /// </summary>
    /// <param name="ask">Asks one server; it must change nothing.</param>
    /// <param name="cancellation">Ends it.</param>
    public async Task<(ServerAddress Server, T Answer)?> FirstAsync<T>(
        Func<ServerAddress, CancellationToken, Task<T>> ask, CancellationToken cancellation)
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var (waiting, asked) = (new Queue<ServerAddress>(_left), new Dictionary<Task, ServerAddress>());
        try
        {
            while (_left.Count > 0)
            {
                if (waiting.TryDequeue(out var next))
                {
                    asked.Add(AskAsync(next), next);
                }

                // One that has no leader is worth asking again, rather than waiting for those that say nothing.
                var givesUp = waiting.Count == 0 && Has(PassedOver.NoLeader);
                var patience = Task.Delay(
                    waiting.Count > 0 || givesUp ? headStart : Timeout.InfiniteTimeSpan, time, race.Token);
                var ended = await Task.WhenAny(asked.Keys.Append(patience));
                cancellation.ThrowIfCancellationRequested();
                if (asked.Remove(ended))
                {
                    try
                    {
                        return await (Task<(ServerAddress, T)>)ended;
                    }
                    catch (PassedOverException e)
                    {
                        PassOver(e);
                    }
                }
                else if (givesUp)
                {
                    asked.Values.ToList()
                        .ForEach(silent => PassOver(new PassedOverException(silent, PassedOver.Silent, "no answer")));
                }
            }

            return null;
        }
        finally
        {
            await race.CancelAsync();
        }

        async Task<(ServerAddress, T)> AskAsync(ServerAddress server) => (server, await ask(server, race.Token));
    }
}
