using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>A fence agent that is a program. Only its device's own word, asked for afterwards, is proof.</summary>
internal sealed class FenceAgent(
    string name, FenceProgram program, RedfishSystems redfish, IDriverSession session, TimeProvider time) : IFenceAgent
{
    /// <summary>Time between two questions whether the node is off by now.</summary>
    private static readonly TimeSpan StatusPause = TimeSpan.FromMilliseconds(250);

    /// <summary>One question may take this, or half of the action's time: one that hangs is not the last.</summary>
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(30);

    public string Name => name;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        program.DescribeAsync(cancellationToken);

    public async Task<FenceResult> FenceAsync(FenceOperation operation, CancellationToken cancellationToken)
    {
        try
        {
            var traits = await program.TraitsAsync(operation.Timeout, cancellationToken);
            if (Refusal(operation.Action, traits) is { } refusal)
            {
                return new FenceResult(false, FenceVerdict.Refused, refusal) { OnlyToFence = !traits.KnowsActions };
            }

            var parameters = Parameters(operation, traits);
            Task<FenceResult> RunAsync() => ActAsync(operation, traits, parameters, cancellationToken);
            return name == RedfishSystems.Agent
                ? await redfish.GuardAsync(operation.Action, parameters, RunAsync, cancellationToken)
                : await RunAsync();
        }
        catch (Exception e) when (e is ToolStartException or AgentMetadataException)
        {
            return new FenceResult(false, FenceVerdict.NotVerified, $"{name}: {e.Message}");
        }
    }

    private async Task<FenceResult> ActAsync(
        FenceOperation operation, FenceTraits traits, Dictionary<string, string> parameters, CancellationToken deadline)
    {
        var attempt = new FenceAttempt(program, parameters, operation.Parameters.SecretValues);
        return traits.Registers && operation.Action is not (FenceAction.Monitor or FenceAction.List)
            ? await RegisteringAsync(operation, attempt, parameters, deadline)
            : operation.Action switch
            {
                FenceAction.Off => await OffAsync(attempt, traits, operation.Timeout, deadline),
                FenceAction.Reboot => await RebootAsync(attempt, traits, operation.Timeout, deadline),
                FenceAction.On => await OnAsync(attempt, traits, deadline),
                FenceAction.Status => Status(await attempt.RunAsync("status", deadline)),
                FenceAction.Monitor => Plain(await attempt.RunAsync("monitor", deadline), "monitor"),
                FenceAction.List => Ports(await attempt.RunAsync("list", deadline)),
                _ => new FenceResult(false, FenceVerdict.Refused, $"no such action: {operation.Action}"),
            };
    }

    /// <summary>Says why a question is not put to the agent; null when it is.</summary>
    private string? Refusal(FenceAction action, FenceTraits traits) => action switch
    {
        // The cores of 0.4.0 search for the words "is run only to fence".
        not (FenceAction.Off or FenceAction.Reboot) when !traits.KnowsActions =>
            $"{name} is run only to fence: it may ignore the action and switch a node off whenever it runs. Make it print"
            + $" its description for action=metadata ({traits.Undescribed})",
        FenceAction.Monitor when traits.IsUseless => $"{traits.NoProof}. Declare a power device or a watchdog",
        FenceAction.Status when !traits.HasStatus => $"{name} cannot be asked whether a node is on",
        FenceAction.Status => traits.NoProof,
        _ => null,
    };

    /// <summary>Takes the parameters as they came, and names the node as the port where the agent has one.</summary>
    private Dictionary<string, string> Parameters(FenceOperation operation, FenceTraits traits)
    {
        var parameters = new Dictionary<string, string>(operation.Parameters.Values, StringComparer.Ordinal);
        AgentTimeouts.Lift(parameters, traits, operation.Timeout);

        // fence_pve takes nodename for the hypervisor, unless it is to search for the guest.
        if (traits.Parameters.Contains("pve_node_auto")
            && !parameters.Keys.Any(key => key.Replace('-', '_') is "nodename" or "node_name" or "pve_node"))
        {
            parameters.TryAdd("pve_node_auto", "1");
        }

        if (operation.Node.Length == 0)
        {
            return parameters;
        }

        parameters.TryAdd("nodename", operation.Node);
        if (traits.Registers)
        {
            RegistrationKeys.Add(parameters, traits.Parameters, session.Cluster, operation.Node);
        }

        if (parameters.ContainsKey("plug") || parameters.ContainsKey("port"))
        {
            return parameters;
        }

        if (traits.Parameters.Contains("plug"))
        {
            parameters["plug"] = operation.Node;
        }
        else if (traits.Parameters.Contains("port"))
        {
            parameters["port"] = operation.Node;
        }

        return parameters;
    }

    /// <summary>Works a device that each node registers with, which only the node itself can do.</summary>
    private async Task<FenceResult> RegisteringAsync(
        FenceOperation operation, FenceAttempt attempt, IReadOnlyDictionary<string, string> parameters,
        CancellationToken deadline)
    {
        var registration = new RegistrationFence(attempt,
        [
            .. RegistrationKeys.PerDisk(parameters)
                .Select(disk => new FenceAttempt(program, disk, operation.Parameters.SecretValues)),
        ]);
        return operation.Action switch
        {
            FenceAction.Off => await registration.OffAsync(deadline),
            FenceAction.Status => await registration.StatusAsync(deadline),
            FenceAction.On when operation.Node == session.Node => Plain(await attempt.RunAsync("on", deadline), "on"),
            _ => new FenceResult(
                false, FenceVerdict.Refused,
                $"{name}: {operation.Node} has to register by itself, not from {session.Node}"),
        };
    }

    /// <summary>Powers off, then asks until the device says off, whatever the agent made of its own action.</summary>
    private async Task<FenceResult> OffAsync(
        FenceAttempt attempt, FenceTraits traits, TimeSpan timeout, CancellationToken deadline)
    {
        var off = await attempt.RunAsync(traits.Off, deadline);
        if (traits.IsAdvisory || traits.HearsCrashes)
        {
            return Plain(off, traits.Off) with
            {
                Verdict = off.Succeeded && traits.HearsCrashes ? FenceVerdict.VerifiedOff : FenceVerdict.NotVerified,
                Advisory = traits.IsAdvisory,
            };
        }

        if (traits.NoProof is { } why)
        {
            return off.Succeeded ? Plain(off, traits.Off) with { Reason = why } : Plain(off, traits.Off);
        }

        if (traits.CallsSuspendedOff && !off.SawItGoOff)
        {
            // The agent has left a suspended machine as it is. It is not fenced yet, so it may run for a moment.
            var on = off.Succeeded ? await attempt.RunAsync("on", deadline) : null;
            off = on is { Succeeded: true } ? await attempt.RunAsync(traits.Off, deadline) : off;
            if (on is { Succeeded: false })
            {
                return Plain(on, "on") with
                {
                    Reason = $"{name} says off, as it does for a suspended machine, and {on.Reason("on")}",
                };
            }

            if (!off.Succeeded)
            {
                return Plain(off, traits.Off);
            }
        }

        while (true)
        {
            var status = await AskStatusAsync(attempt, timeout, deadline);
            if (traits.Undescribed is not null && off.Succeeded
                && await JudgeScriptAsync(attempt, off, status, deadline) is { } judged)
            {
                return judged;
            }

            if (status.Powered is false)
            {
                return traits.ReadsUnknownAsOff && !off.SawItGoOff
                    && await attempt.DoubtPortAsync(deadline) is { } doubt
                    ? new FenceResult(
                        false, FenceVerdict.NotVerified, $"{name} says off, as it does for a wrong port, and {doubt}")
                    : new FenceResult(true, FenceVerdict.VerifiedOff) { Powered = false, Output = off.Output };
            }

            if (off.Succeeded && !traits.HasStatus && status.Powered is null && !status.TimedOut)
            {
                return Plain(off, traits.Off) with
                {
                    Reason = $"{name} reports success, but cannot be asked whether the node is off",
                };
            }

            var failed = !off.Succeeded;
            var mayBeStopping = traits.FailsWhileStopping && status.FoundNoStatus;
            if ((failed && !mayBeStopping) || deadline.IsCancellationRequested)
            {
                return Unverified(off, status, failed);
            }

            try
            {
                await Task.Delay(StatusPause, time, deadline);
            }
            catch (OperationCanceledException)
            {
                return Unverified(off, status, failed);
            }
        }
    }

    /// <summary>
    /// Judges the status of an agent without a description; null where it is to be asked again. The node is to be off,
    /// so now it does no harm to find out whether the agent reads the action at all.
    /// </summary>
    private async Task<FenceResult?> JudgeScriptAsync(
        FenceAttempt attempt, FenceReply off, FenceReply status, CancellationToken deadline)
    {
        if (status.Powered is false || status.SaysOffByExitCode)
        {
            program.NoteThatItKnowsActions();
            return new FenceResult(true, FenceVerdict.VerifiedOff) { Powered = false, Output = off.Output };
        }
        return status.TimedOut || (status.Succeeded && !(await attempt.RunAsync("no-such-action", deadline)).Succeeded)
            ? null
            : Plain(
                off, "off") with
            { Reason = $"{name} reports success, but cannot be asked whether the node is off" };
    }

    /// <summary>Gives power back; a node that the agent cannot power on, as one that saves its memory, starts by
    /// itself.</summary>
    private static async Task<FenceResult> OnAsync(
        FenceAttempt attempt, FenceTraits traits, CancellationToken deadline) =>
        traits.HasOn
            ? Plain(await attempt.RunAsync("on", deadline), "on")
            : new FenceResult(true, FenceVerdict.NotVerified);

    private async Task<FenceResult> RebootAsync(
        FenceAttempt attempt, FenceTraits traits, TimeSpan timeout, CancellationToken deadline)
    {
        var off = await OffAsync(attempt, traits, timeout, deadline);
        if (off.Verdict != FenceVerdict.VerifiedOff)
        {
            return off;
        }

        var on = await attempt.RunAsync("on", deadline);
        // The node was surely off, which is what fencing is for; that it is not back is another matter.
        return new FenceResult(
            on.Succeeded, FenceVerdict.VerifiedOff,
            on.Succeeded ? "" : $"it was off, but could not be powered on again: {on.Reason("on")}")
        {
            ExitCode = on.ExitCode,
            Output = on.Output,
        };
    }

    private static async Task<FenceReply> AskStatusAsync(
        FenceAttempt attempt, TimeSpan timeout, CancellationToken deadline)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        limit.CancelAfter(timeout / 2 > StatusTimeout ? timeout / 2 : StatusTimeout);
        return await attempt.RunAsync("status", limit.Token);
    }

    private static FenceResult Unverified(FenceReply off, FenceReply status, bool failed)
    {
        var seen = status.Powered is true ? "the device says that it is still on" : status.Reason("status");
        return new FenceResult(
            false, failed && off.IsRefusal ? FenceVerdict.Refused : FenceVerdict.NotVerified,
            failed ? $"{off.Reason("off")}; {seen}" : seen)
        {
            Powered = status.Powered,
            ExitCode = failed ? off.ExitCode : status.ExitCode,
            Output = (off.Output + "\n" + status.Output).Trim(),
        };
    }

    private static FenceResult Status(FenceReply reply) => reply.Powered switch
    {
        true => new FenceResult(true, FenceVerdict.NotVerified) { Powered = true, Output = reply.Output },
        false => new FenceResult(true, FenceVerdict.VerifiedOff)
        {
            Powered = false,
            ExitCode = reply.ExitCode,
            Output = reply.Output,
        },
        _ => Plain(reply, "status"),
    };

    private static FenceResult Ports(FenceReply reply)
    {
        var result = Plain(reply, "list");
        // A line is "port,alias"; an agent without ports says N/A.
        return result.Succeeded
            ? result with
            {
                Ports = [.. reply.Lines.Select(line => line.Split(',')[0].Trim()).Where(IsPort)],
            }
            : result;
    }

    private static bool IsPort(string text) =>
        text.Length > 0 && text != "N/A" && !text.StartsWith("NOTICE:", StringComparison.Ordinal);

    private static FenceResult Plain(FenceReply reply, string action) => new(
        reply.Succeeded,
        !reply.Succeeded && reply.IsRefusal ? FenceVerdict.Refused : FenceVerdict.NotVerified,
        reply.Succeeded ? "" : reply.Reason(action))
    {
        ExitCode = reply.ExitCode,
        Output = reply.Output,
    };
}
