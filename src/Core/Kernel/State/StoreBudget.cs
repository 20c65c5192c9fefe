using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>How much of the store's quota the tables may take, so that room remains for its other clients.</summary>
internal static class StoreBudget
{
    /// <summary>For each table with a <see cref="Table.RowsMax"/>. Its oldest rows make room.</summary>
    public static long LogBytes(StoreSpace space) => space.QuotaBytes / 16;

    /// <summary>For the declared objects, whose size that of the other tables follows. More are refused.</summary>
    public static long ObjectsBytes(StoreSpace space) => space.QuotaBytes / 4;
}
