using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>Provides one part of this node's report.</summary>
internal interface IReportSource
{
    /// <summary>The part may be another one now.</summary>
    event Action? Changed;

    /// <summary>Puts the part in.</summary>
    void AddTo(NodeReport report);
}
