using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Enters fencings in the audit trail.</summary>
internal interface IFencingAudit
{
    Task WriteAsync(FencingRecord fencing);
}
