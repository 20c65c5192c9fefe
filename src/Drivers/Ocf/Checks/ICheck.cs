using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Runs a check once, and returns why it has failed; null if it has passed.</summary>
/// <exception cref="OperationCanceledException">Its time is up.</exception>
internal delegate Task<string?> CheckRun(CancellationToken deadline);

/// <summary>One way to find out whether something works on this host.</summary>
internal interface ICheck
{
    /// <summary>Gets the agent's name and summary, and the parameters that only this kind of check has.</summary>
    Agent Description { get; }

    /// <summary>Reads the parameters, and runs nothing yet.</summary>
    /// <exception cref="AgentArgumentException">One is missing or malformed.</exception>
    CheckRun Prepare(ParameterReader reader, AgentParameters given);
}
