using Microkernel.Driver.V1;

namespace Simulation.Cluster.Faults;

/// <summary>What a core with a planted mistake makes of drivers' answers.</summary>
internal sealed class Misreading(PlantedMistake mistake)
{
    private bool _hasShotInVain;

    public PlantedMistake Mistake => mistake;

    public ExecuteResponse Of(ExecuteRequest request, ExecuteResponse response, bool isFirstLook)
    {
        var action = request.Action;
        var failed = response.Outcome is not (Outcome.Ok or Outcome.NotRunning);
        switch (mistake)
        {
            case PlantedMistake.UnsureLookIsStopped when action == ResourceAction.Monitor && failed:
            case PlantedMistake.RestartIsClean when action == ResourceAction.Monitor && isFirstLook:
                return new ExecuteResponse { Outcome = Outcome.NotRunning, State = ResourceState.Stopped };
            case PlantedMistake.NobodyWatches when Hosts.AgentPrograms.Recurs(request):
                return new ExecuteResponse(response) { Outcome = Outcome.Ok };
            case PlantedMistake.FailedStopIsStopped when action == ResourceAction.Stop && failed:
                return new ExecuteResponse { Outcome = Outcome.Ok, State = ResourceState.Stopped };
            case PlantedMistake.FailedStartNeverBegan when action == ResourceAction.Start && failed:
                return new ExecuteResponse
                {
                    Outcome = response.Outcome,
                    State = ResourceState.Stopped,
                    Reason = response.Reason,
                };
            case PlantedMistake.PromotedLooksStarted when response.State == ResourceState.Promoted:
                response.State = ResourceState.Started;
                return response;
            case PlantedMistake.ScoreKept when response.Attributes is [{ Value: "" }]:
                response.Attributes.Clear();
                return response;
            default:
                return response;
        }
    }

    public FenceResponse Of(FenceAction action, FenceResponse response)
    {
        _hasShotInVain |= action == FenceAction.Off && response.Verdict != FenceVerdict.VerifiedOff;
        return (mistake, response.Verdict) switch
        {
            (PlantedMistake.UnverifiedIsOff, FenceVerdict.NotVerified) when action == FenceAction.Off => Off,
            (PlantedMistake.RefusedIsOff, FenceVerdict.Refused) when action == FenceAction.Off => Off,
            (PlantedMistake.FencingGivenUp, _) when _hasShotInVain =>
                new FenceResponse { Verdict = FenceVerdict.NotVerified, Reason = "it failed once" },
            _ => response,
        };
    }

    private static FenceResponse Off => new() { Succeeded = true, Verdict = FenceVerdict.VerifiedOff };
}
