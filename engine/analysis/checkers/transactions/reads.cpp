#include "engine/analysis/checkers/transactions/isolation_analysis.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

/// Checks each access of the committed transactions for anomalies that need no dependency graph.
class ReadExaminer
{
public:
    explicit ReadExaminer(IsolationAnalysis& analysis)
        : m_analysis(analysis)
        , m_history(analysis.history)
        , m_lists(m_history.objects() == ObjectKind::Lists)
        , m_own(m_history.keys().size())
        , m_seenBy(m_history.versions().size(), nullptr)
        , m_writtenYet(m_history.versions().size(), false)
        , m_updaters(m_history.versions().size())
    {
    }

    void examine(std::uint32_t transaction)
    {
        m_transaction = transaction;
        for (const auto& access : m_history.accessesOf(transaction)) {
            auto& own = m_own[access.key];
            if (own.transaction != transaction) {
                own = {transaction};
            }
            if (access.writes) {
                write(access, own);
                continue;
            }
            m_valueCount += access.count;
            examineValues(access);
            examineLast(access);
            compareWithOwn(access, own);
            own.read = &access;
            own.written.clear();
        }
    }

    void finish()
    {
        auto& examined = m_analysis.findings.examined;
        for (const auto* name :
             {"duplicate-elements", "garbage-read", "future-read", "G1a", "G1b", "dirty-update"}) {
            examined[name] = m_valueCount;
        }
        examined["internal"] = m_laterReadCount;
        examined["lost-update"] = m_updateCount;
        auto& remarks = m_analysis.findings.remarks;
        // Elle accepts these two anomalies in registers. They are reported only as remarks, but the
        // models that they contradict are not claimed to hold.
        if (m_unwritten.count > 0) {
            m_analysis.violated = m_analysis.violated | Isolation::ReadUncommitted;
            remarks.push_back(fmt::format(
                "reads of a value that nobody wrote, which Elle does not judge in registers: {}, "
                "first {} from key {}",
                m_unwritten.count, m_analysis.valueText(m_unwritten.first),
                m_analysis.keyText(m_unwritten.first)));
        }
        if (m_early.count > 0) {
            m_analysis.violated = m_analysis.violated | Isolation::ReadCommitted;
            remarks.push_back(fmt::format(
                "reads of a transaction's own later write, which Elle does not judge in registers: "
                "{}, first {} from key {}",
                m_early.count, m_analysis.valueText(m_early.first),
                m_analysis.keyText(m_early.first)));
        }
    }

private:
    using Access = TransactionHistory::Access;

    /// The current transaction's accesses to one key.
    struct OwnAccesses
    {
        std::uint32_t transaction = TransactionHistory::nobody;
        const Access* read = nullptr; ///< the latest read
        const Access* firstRead = nullptr; ///< the first read, if no write preceded it
        std::vector<std::uint32_t> written{}; ///< the versions written since the latest read
        bool wrote = false;
    };

    /// The first transaction that read a version and then wrote the key.
    struct Updater
    {
        std::uint32_t transaction = TransactionHistory::nobody;
        std::uint32_t written = 0;
        bool counted = false;
    };

    struct Occurrences
    {
        std::size_t count = 0;
        std::uint32_t first = 0;

        void add(std::uint32_t version) { first = count++ == 0 ? version : first; }
    };

    void write(const Access& access, OwnAccesses& own)
    {
        m_writtenYet[access.version] = true;
        own.written.push_back(access.version);
        if (std::exchange(own.wrote, true) || own.firstRead == nullptr) {
            return;
        }
        ++m_updateCount;
        auto& other = m_updaters[own.firstRead->version];
        if (other.transaction == TransactionHistory::nobody) {
            other = {m_transaction, access.version};
        } else if (!std::exchange(other.counted, true) && m_analysis.countAnomaly("lost-update")) {
            const auto reported = [&](std::string_view who, std::uint32_t written) {
                return fmt::format("{}, and then {} {}",
                                   m_analysis.describeRead(who, *own.firstRead),
                                   m_lists ? "appended" : "wrote", m_analysis.valueText(written));
            };
            m_analysis.report(
                "lost-update",
                fmt::format("two transactions changed the same state of key {}",
                            m_analysis.keyText(access.version)),
                {other.transaction, m_transaction},
                {{0, 0, reported("T1", other.written)}, {1, 1, reported("T2", access.version)}});
        }
    }

    /// Reports an anomaly that involves only one read.
    void reportRead(std::string_view name, const Access& read, std::string text)
    {
        if (m_analysis.countAnomaly(name)) {
            m_analysis.report(name, std::move(text), {m_transaction},
                              {{0, 0, m_analysis.describeRead("T1", read)}});
        }
    }

    void examineValues(const Access& read)
    {
        bool repeats = false;
        for (const auto version : m_history.valuesOf(read)) {
            const auto writer = m_analysis.writerOf(version);
            const auto reported = [&](std::string_view form) {
                return fmt::format(fmt::runtime(form), m_analysis.keyText(version),
                                   m_analysis.valueText(version));
            };
            if (std::exchange(m_seenBy[version], &read) == &read) {
                if (!std::exchange(repeats, true)) {
                    reportRead("duplicate-elements", read, reported("key {} has {} twice"));
                }
            } else if (writer == TransactionHistory::nobody) {
                if (m_lists) {
                    reportRead("garbage-read", read,
                               reported("key {} has {}, which nobody appended"));
                } else {
                    m_unwritten.add(version);
                }
            } else if (writer == m_transaction && !m_writtenYet[version]) {
                if (m_lists) {
                    reportRead("future-read", read,
                               reported("key {} has {} before it is appended"));
                } else {
                    m_early.add(version);
                }
            } else if (m_analysis.endedAs(writer, history::OperationStatus::Failed)
                       && m_analysis.countAnomaly("G1a")) {
                m_analysis.report("G1a",
                                  reported("key {} shows {}, which a failed transaction wrote"),
                                  {writer, m_transaction},
                                  {{0, 0, m_analysis.describeWrite("T1", version) + ", and failed"},
                                   {0, 1, m_analysis.describeRead("T2", read)}});
            }
        }
    }

    void examineLast(const Access& read)
    {
        const auto& version = m_history.versions()[read.version];
        if (!version.intermediate || version.writer == m_transaction
            || !m_analysis.countAnomaly("G1b")) {
            return;
        }
        auto last = read.version;
        for (const auto& access : m_history.accessesOf(version.writer)) {
            last = access.writes && access.key == read.key ? access.version : last;
        }
        m_analysis.report(
            "G1b",
            fmt::format("key {} was read in the middle of another transaction",
                        m_analysis.keyText(last)),
            {version.writer, m_transaction},
            {{0, 0,
              fmt::format("{}, and then {}", m_analysis.describeWrite("T1", read.version),
                          m_analysis.valueText(last))},
             {0, 1, m_analysis.describeRead("T2", read)}});
    }

    void compareWithOwn(const Access& read, OwnAccesses& own)
    {
        if (own.read == nullptr && !own.wrote) {
            own.firstRead = &read;
            return;
        }
        ++m_laterReadCount;
        const auto values = m_history.valuesOf(read);
        bool agrees = false;
        if (!m_lists) {
            agrees = own.written.empty() ? own.read != nullptr && read.version == own.read->version
                                         : read.version == own.written.back();
        } else if (values.size() >= own.written.size()) {
            agrees = std::ranges::equal(values.last(own.written.size()), own.written)
                && (own.read == nullptr
                    || std::ranges::equal(values.first(values.size() - own.written.size()),
                                          m_history.valuesOf(*own.read)));
        }
        if (agrees || !m_analysis.countAnomaly("internal")) {
            return;
        }
        std::vector<AnomalyStep> steps;
        if (own.read != nullptr) {
            steps.push_back({0, 0, m_analysis.describeRead("T1", *own.read)});
        }
        for (const auto version : own.written) {
            steps.push_back({0, 0, m_analysis.describeWrite("T1", version)});
        }
        steps.push_back({0, 0, m_analysis.describeRead("T1", read)});
        m_analysis.report("internal",
                          fmt::format("a read of key {} contradicts its own transaction",
                                      m_analysis.keyText(read.version)),
                          {m_transaction}, std::move(steps));
    }

    IsolationAnalysis& m_analysis;
    const TransactionHistory& m_history;
    bool m_lists;
    std::uint32_t m_transaction = 0;
    std::vector<OwnAccesses> m_own; ///< by key
    std::vector<const Access*> m_seenBy; ///< by version: the latest read that returned it
    std::vector<bool> m_writtenYet; ///< by version
    std::vector<Updater> m_updaters; ///< by version
    Occurrences m_unwritten;
    Occurrences m_early;
    std::uint64_t m_valueCount = 0;
    std::uint64_t m_laterReadCount = 0; ///< reads of a key that the transaction had accessed before
    std::uint64_t m_updateCount = 0;
};

} // namespace

void examineReads(IsolationAnalysis& analysis)
{
    ReadExaminer examiner(analysis);
    for (std::uint32_t i = 0; i < analysis.history.size(); ++i) {
        if (analysis.endedAs(i, history::OperationStatus::Ok)) {
            examiner.examine(i);
        }
    }
    examiner.finish();
}

} // namespace lightcone::analysis::checkers
