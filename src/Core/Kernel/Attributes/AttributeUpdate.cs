using Microkernel.Driver.V1;

namespace Microkernel.Kernel.Attributes;

/// <summary>A change of an attribute, and the driver that has reported it.</summary>
internal sealed record AttributeUpdate(string Driver, AttributeChange Change);
