using Microkernel.Consensus.Protocol;
using Simulation.Faults;
using Simulation.Running;
using Simulation.World;
using static Microkernel.Consensus.Protocol.PlantedDefects;

namespace Simulation.Planted;

/// <summary>
/// For each defect of consensus, the rule that it breaks and the faults that expose it. <see cref="CommitEarlierTerm"/>
/// takes the exact sequence of the Raft paper's figure 8, and has the scenario figure8-defect.txt instead.
/// </summary>
internal static class ConsensusSearches
{
    public static IReadOnlyList<Search> All { get; } =
    [
        Of(VoteTwice, "one vote a term", FaultAim.Elections),
        Of(ForgetVote, "one vote a term", FaultAim.Elections),
        Of(VoteForOutdatedLog, "leader completeness", FaultAim.Leaders),
        Of(AnswerBeforeWrite, "leader completeness", FaultAim.Writes),
        Of(CountOwnWriteEarly, "leader completeness", FaultAim.Writes),
        Of(IgnoreOutgoingVoters, "leader completeness", FaultAim.Reconfigurations),
        Of(SkipPreviousCheck, "state-machine safety", FaultAim.Leaders),
        Of(KeepConflicts, "state-machine safety", FaultAim.Leaders),
        Of(CommitBeyondMatch, "this member acknowledged entries", FaultAim.Leaders),
        Of(AcceptOldTerms, "Broken rule in TruncateFrom", FaultAim.Leaders),
        Of(ReadWithoutQuorum, "linearizability", FaultAim.Leaders),
        Of(ReadBeforeOwnCommit, "linearizability", FaultAim.Writes),
        Of(NoCheckQuorum, "a leader that hears no majority resigns", FaultAim.Leaders),
        Of(AcceptRepeatedProposals, "exactly once", FaultAim.None),
        Of(TakeOverWithoutMeeting, "election safety", FaultAim.Takeovers),
        Of(TakeOverWithoutProof, "election safety", FaultAim.Takeovers),
        UnderLoad(CountOwnPauses),
        UnderLoad(CountOwnDeafness),
        UnderLoad(FixedTimeouts),
        UnderLoad(ImpatientWithDisk),
    ];

    private static Search UnderLoad(PlantedDefects defect) =>
        Of(defect, "load costs no leader", new SimulationOptions { Seed = 0, IsOverloaded = true });

    private static Search Of(PlantedDefects defect, string expected, FaultAim aim) =>
        Of(defect, expected, new SimulationOptions { Seed = 0, Aim = aim });

    private static Search Of(PlantedDefects defect, string expected, SimulationOptions world) => new(
        $"{defect}",
        expected,
        (seed, isPlanted) => new SimulationWorld(world with { Seed = seed, Defects = isPlanted ? defect : None }).Run(),
        seed => SeedRun.ReplayCommand(world with { Seed = seed, Defects = defect }));
}
