using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>Logs in to a target, so that its disks are on this node.</summary>
internal sealed class SessionAgent : IResourceAgent, IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(20);

    /// <summary>What a target says that makes a new look worth it (SPC-4, unit attention conditions).</summary>
    private static readonly string[] Rescans =
        ["REPORTED_LUNS_DATA_HAS_CHANGED", "CAPACITY_DATA_HAS_CHANGED", "INQUIRY_DATA_HAS_CHANGED"];

    private readonly Initiator _initiator;
    private readonly SessionTree _tree = new();
    private readonly ResourceNotes _started = new("/run/microkernel/iscsi");
    private readonly IDriverSession _rights;
    private readonly ResourceWatch<Login> _watch;

    public SessionAgent(Initiator initiator, IStatePublisher state, IDriverSession rights)
    {
        (_initiator, _rights) = (initiator, rights);
        _watch = new ResourceWatch<Login>(state, LookInterval, LookAsync);
        KernelEvents.Follow(Take);
    }

    public string Name => "iscsi:session";

    /// <summary>The logins that shall be on this node.</summary>
    public IReadOnlyList<Login> Logins => _watch.Resources;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(SessionCatalogue.Describe(Name));

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var login = new Login(
            operation.Resource, SessionSpecReader.Read(new ParameterReader(operation.Parameters, operation.Node)),
            _tree, _started);
        switch (operation.Action)
        {
            case ResourceAction.Start:
                return await StartAsync(operation.Resource, login, cancellationToken);
            case ResourceAction.Reload:
                foreach (var session in login.Sessions)
                {
                    await _initiator.RescanAsync(session, cancellationToken);
                }

                var started = await StartAsync(operation.Resource, login, cancellationToken);
                await LeaveOthersAsync(login, cancellationToken);
                return started;
            case ResourceAction.Stop:
                return await StopAsync(operation.Resource, login, cancellationToken);
            case ResourceAction.Monitor:
                var seen = login.Look();
                if (seen.State != ResourceState.Stopped && Known(login.Spec) is null)
                {
                    _watch.Set(operation.Resource, login);
                }

                return seen;
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}");
        }
    }

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        SessionSpecReader.Read(new ParameterReader(parameters, node: ""));
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public void Dispose() => _watch.Dispose();

    /// <summary>One portal is enough to begin; the others are tried again for as long as the resource runs.</summary>
    private async Task<ResourceResult> StartAsync(string resource, Login login, CancellationToken deadline)
    {
        var failures = await Task.WhenAll(login.Missing.Select(portal => TryLoginAsync(login.Spec, portal, deadline)));
        var failure = failures.FirstOrDefault(failure => failure is not null);
        // What is wrong on this host, as a missing daemon or a wrong password, does not pass when the target is back.
        if (login.Spec.IsOptional && failure?.Result.Outcome != Outcome.FailedHere)
        {
            _started.Write(login.Spec.Target, resource);
        }

        var seen = login.Look();
        if (seen.State != ResourceState.Started)
        {
            return failure?.Result ?? seen;
        }

        // Who starts next wants the disks under the names that udev gives them.
        await Udev.SettleAsync(deadline);
        _watch.Set(resource, login);
        return seen with
        {
            Reason = failure is null ? seen.Reason : $"{seen.Reason}: {failure.Message}",
            // A target ends a session when another begins under the same name (RFC 7143, 6.3.5, "Session
            // Reinstatement").
            Attributes = login.Spec.InitiatorName is null && Initiator.HostName() is { } name
                ? [.. seen.Attributes, new AttributeChange { Name = "unique:initiator-name", Value = name }]
                : seen.Attributes,
        };
    }

    private async Task<ResourceActionException?> TryLoginAsync(
        SessionSpec spec, Portal portal, CancellationToken deadline)
    {
        try
        {
            await _initiator.LoginAsync(spec, portal, deadline);
            return null;
        }
        catch (ResourceActionException e)
        {
            return e;
        }
    }

    /// <summary>Ends sessions at portals that are no longer declared, once a declared one carries.</summary>
    /// <exception cref="ResourceActionException">Something uses such a session's disk, and not as a path of a
    /// map.</exception>
    private async Task LeaveOthersAsync(Login login, CancellationToken deadline)
    {
        if (!login.Spec.Portals.Any(login.IsUp))
        {
            return;
        }

        var others = login.Sessions.Where(session => !login.Spec.Portals.Contains(session.Portal)).ToList();
        RefuseIfHeld(others.SelectMany(session => session.Disks).Where(disk => !DiskUse.IsPath(disk)));
        foreach (var session in others)
        {
            await _initiator.LogoutAsync(session, deadline);
        }
    }

    private async Task<ResourceResult> StopAsync(string resource, Login login, CancellationToken deadline)
    {
        RefuseIfHeld(login.Sessions.SelectMany(session => session.Disks));
        var known = Known(login.Spec) ?? login;
        _watch.Remove(resource);
        _started.Remove(login.Spec.Target);
        await known.ChangeAsync(() => _initiator.LogoutAsync(login.Spec.Target, deadline), isLast: true, deadline);
        return login.Sessions.Count == 0
            ? new ResourceResult(Outcome.Ok, ResourceState.Stopped)
            {
                Attributes = [ResourceProblem.Attribute(resource, null)],
            }
            : new ResourceResult(Outcome.Failed, ResourceState.Started, "a session is there still");
    }

    private static void RefuseIfHeld(IEnumerable<string> disks)
    {
        if (disks.Where(DiskUse.IsUsed).ToList() is { Count: > 0 } held)
        {
            throw new ResourceActionException(new ResourceResult(
                Outcome.Failed, ResourceState.Started,
                $"not logged out: {string.Join(", ", held.Select(Describe))}; stop first what uses the disk"));
        }
    }

    private static string Describe(string disk) => DiskUse.Holders(disk) is { Count: > 0 } holders
        ? $"{disk} is in use by {string.Join(", ", holders)}" : $"{disk} is in use";

    private Login? Known(SessionSpec spec) => Logins.FirstOrDefault(known => known.Spec.Target == spec.Target);

    private async Task<ResourceResult> LookAsync(Login login, CancellationToken cancellationToken)
    {
        // open-iscsi restores a session that it had. One that never was, as its portal was down at the start, is ours.
        if (_rights.IsActive && login.Missing.Any())
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            limit.CancelAfter(RetryTimeout);
            try
            {
                foreach (var portal in login.Missing.ToList())
                {
                    await login.ChangeAsync(
                        () => _initiator.LoginAsync(login.Spec, portal, limit.Token), isLast: false, limit.Token);
                }
            }
            catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
            {
                // Still down, which the look says.
            }
        }
        return login.Look();
    }

    private void Take(IReadOnlyDictionary<string, string> change)
    {
        var subsystem = change.GetValueOrDefault("SUBSYSTEM");
        if (subsystem is null or "iscsi_session" or "iscsi_connection")
        {
            _watch.Wake();
        }

        // The target has said that it has other disks, or others sizes, than before.
        if (_rights.IsActive && change.GetValueOrDefault("SDEV_UA") is { } attention && Rescans.Contains(attention))
        {
            _ = RescanAsync(change.GetValueOrDefault("DEVPATH") ?? "");
        }
    }

    /// <summary>
    /// Checks again over every session with the target of a device: it says so to each only when that is used.
    /// </summary>
    private async Task RescanAsync(string device)
    {
        var used = Logins.FirstOrDefault(login => login.Sessions.Any(
            session => device.Contains($"/session{session.Id}/", StringComparison.Ordinal)));
        foreach (var session in used?.Sessions ?? [])
        {
            using var limit = new CancellationTokenSource(RetryTimeout);
            try
            {
                await _initiator.RescanAsync(session, limit.Token);
            }
            catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
            {
                // It says so again as soon as it is asked for anything.
            }
        }
    }
}
