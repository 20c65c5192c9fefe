using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Notify.V1;
using static Microkernel.Kernel.State.KeyFormat;

namespace Microkernel.Api;

/// <summary>What the API keeps in the store. The kernel follows these tables without knowing what they hold.</summary>
internal static class ApiTables
{
    /// <summary>Tokens and sessions, by id.</summary>
    public static readonly Table<string, TokenRecord> Tokens = new("security/tokens/", Name, TokenRecord.Parser);

    /// <summary>Certificates, by serial number.</summary>
    public static readonly Table<string, IssuedRecord> Issued = new("security/issued/", Name, IssuedRecord.Parser);

    public static readonly Table<string, RevocationRecord> Revoked =
        new("security/revoked/", Name, RevocationRecord.Parser);

    public static readonly Table<string, TrustRecord> Trust = new("security/trust/", Name, TrustRecord.Parser);

    public static readonly Table<string, V1.AuditRecord> Audit =
        new("audit/", Name, V1.AuditRecord.Parser) { IsInSnapshot = false, RowsMax = 10_000 };

    /// <summary>The cluster's own authorities; absent where the operator's PKI is used.</summary>
    public static readonly SingleRow<AuthorityRecord> Authority = new("security/authority", AuthorityRecord.Parser);

    /// <summary>The last drill.</summary>
    public static readonly SingleRow<V1.DrillReport> Drill = new("drill", V1.DrillReport.Parser);

    /// <summary>What the notify drivers have reported, and have yet to.</summary>
    public static readonly SingleRow<NotifyState> Notify = new("notify", NotifyState.Parser);

    /// <summary>The last message about each incident, by its id, which begins with the time.</summary>
    public static readonly Table<string, V1.Notification> Incidents =
        new("incidents/", Name, V1.Notification.Parser) { IsInSnapshot = false, RowsMax = 200 };

    /// <summary>The downtimes that have ended, by the number of their page with leading zeros.</summary>
    public static readonly Table<string, DowntimePage> Downtimes =
        new("downtimes/", Name, DowntimePage.Parser) { IsInSnapshot = false, RowsMax = 20_000 };

    /// <summary>Jobs, by id.</summary>
    public static readonly Table<string, V1.Job> Jobs = new("jobs/", Name, V1.Job.Parser);

    /// <summary>Scheduled backups, by node.</summary>
    public static readonly Table<string, BackupSchedule> Backups = new("backups/", Name, BackupSchedule.Parser);

    public static readonly IReadOnlyList<Table> All =
    [
        Tokens, Issued, Revoked, Trust, Audit, Authority, Drill, Notify, Incidents, Downtimes, Jobs, Backups,
    ];

    extension(ClusterSnapshot snapshot)
    {
        public Rows<string, TokenRecord> Tokens => snapshot.RowsOf(Tokens);

        public Rows<string, IssuedRecord> Issued => snapshot.RowsOf(Issued);

        public Rows<string, RevocationRecord> Revoked => snapshot.RowsOf(Revoked);

        public Rows<string, TrustRecord> Trust => snapshot.RowsOf(Trust);

        public AuthorityRecord? Authority => snapshot.RowOf(Authority).Record;

        public V1.DrillReport? Drill => snapshot.RowOf(Drill).Record;

        /// <summary>The hosts may have booted since a backup, and that is no news after its restore.</summary>
        public NotifyState? Notifications
        {
            get
            {
                var row = snapshot.RowOf(Notify);
                if (row.Record is null || row.Revision > snapshot.History.Revision)
                {
                    return row.Record;
                }

                var restored = row.Record.Clone();
                restored.Boots.Clear();
                return restored;
            }
        }
    }
}
