#include "engine/analysis/checkers/transactions/isolation_analysis.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

/// Searches for fractured reads, in which a transaction sees only some writes of another
/// transaction. Compares a reader's first read of each key with the writes of the transactions that
/// it read from.
class FractureSearch
{
public:
    explicit FractureSearch(const IsolationAnalysis& analysis)
        : m_analysis(analysis)
        , m_history(analysis.history)
        , m_first(m_history.keys().size())
        , m_comparedWith(m_history.size(), TransactionHistory::nobody)
    {
    }

    std::optional<std::string> run()
    {
        std::size_t allowed = 10'000'000;
        for (std::uint32_t reader = 0; reader < m_history.size(); ++reader) {
            const auto accesses = m_history.accessesOf(reader);
            for (const auto& access : accesses) {
                if (auto& first = m_first[access.key]; first.transaction != reader) {
                    first = {reader, access.writes ? nullptr : &access};
                }
                allowed += 64 * (std::size_t{1} + access.count);
            }
            for (const auto& access : accesses) {
                const auto writer = m_analysis.writerOf(access.version);
                if (writer == TransactionHistory::nobody || writer == reader
                    || std::exchange(m_comparedWith[writer], reader) == reader) {
                    continue;
                }
                if (const auto* missed = missedWriteOf(writer, reader)) {
                    return fmt::format(
                        "a fractured read, which Elle does not judge under read-atomic: a "
                        "transaction "
                        "read {} from key {}, and missed {} of key {} by the same writer",
                        m_analysis.valueText(access.version), m_analysis.keyText(access.version),
                        m_analysis.valueText(missed->version), m_analysis.keyText(missed->version));
                }
                if (m_work > allowed) {
                    return "the transactions are too long to look for fractured reads";
                }
            }
        }
        return std::nullopt;
    }

private:
    using Access = TransactionHistory::Access;

    struct FirstAccess
    {
        std::uint32_t transaction = TransactionHistory::nobody;
        const Access* read = nullptr;
        std::uint32_t alsoReadBy =
            TransactionHistory::nobody; ///< a writer that read the same version
    };

    const Access* missedWriteOf(std::uint32_t writer, std::uint32_t reader)
    {
        for (const auto& access : m_history.accessesOf(writer)) {
            ++m_work;
            auto& first = m_first[access.key];
            if (first.transaction != reader || first.read == nullptr) {
                continue;
            }
            const auto seen = m_history.valuesOf(*first.read);
            m_work += seen.size();
            if (!access.writes) {
                const bool same = access.version == first.read->version
                    && m_analysis.writerOf(access.version) != writer;
                first.alsoReadBy = same ? writer : first.alsoReadBy;
            } else if (m_history.objects() == ObjectKind::Lists
                           ? std::ranges::find(seen, access.version) == seen.end()
                           : seen.empty() || first.alsoReadBy == writer) {
                return &access;
            }
        }
        return nullptr;
    }

    const IsolationAnalysis& m_analysis;
    const TransactionHistory& m_history;
    std::vector<FirstAccess> m_first; ///< by key
    /// by writer: the last reader that it was compared with
    std::vector<std::uint32_t> m_comparedWith;
    std::size_t m_work = 0;
};

} // namespace

std::optional<std::string> doubtAboutAtomicReads(const IsolationAnalysis& analysis)
{
    return FractureSearch(analysis).run();
}

} // namespace lightcone::analysis::checkers
