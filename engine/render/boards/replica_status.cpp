#include "engine/render/boards/replica_status.h"

#include "engine/language/plural.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <chrono>

namespace lightcone::render {

using describe::Facet;
using trace::Life;

namespace {

class ReplicaStatusWriter
{
public:
    ReplicaStatusWriter(const BoardContext& context, const ReplicaContents& copies, double width)
        : m_context(context)
        , m_copies(copies)
        , m_width(width)
    {
    }

    [[nodiscard]] ReplicaStatus statusOf(const LogRow& log) const
    {
        ReplicaStatus lines;
        if (m_context.staging.shows("lag")) {
            addLag(log, lines);
            addLagInBytes(log, lines);
        }
        addClock(log, lines);
        return lines;
    }

private:
    /// Counts the writes among the entries after `index`. Returns nullopt if there are too many
    /// entries to read, or if some of them are only in a snapshot.
    [[nodiscard]] std::optional<std::uint64_t> writesAfter(std::uint64_t index,
                                                           const LogRow& log) const
    {
        constexpr std::uint64_t maxRead = 200;
        if (log.last() - index > maxRead || index + 1 < log.start) {
            return std::nullopt;
        }
        std::uint64_t writes = 0;
        while (index < log.last()) {
            const auto* entry = log.at(++index);
            writes += entry != nullptr && writesKey(m_context.about, *entry) ? 1 : 0;
        }
        return writes;
    }

    /// Returns a text such as "2 writes behind", or "2 behind" for a narrow box. The text is empty
    /// if the replica lacks no write.
    [[nodiscard]] std::string behind(const LogRow& log, const LogRow& newest) const
    {
        const auto writes = log.last() < newest.last() ? writesAfter(log.last(), newest)
                                                       : std::optional<std::uint64_t>(0);
        const auto count = writes.value_or(newest.last() - log.last());
        const std::string unit(writes ? language::plural(count, " write", " writes")
                                      : language::plural(count, " entry", " entries"));
        return count == 0
            ? ""
            : m_context.vocabulary.translate(withThousandsSeparators(count)
                                             + (m_width < wideStatusWidth ? "" : unit) + " behind");
    }

    /// Adds the replica's status relative to the newest replica.
    void addLag(const LogRow& log, ReplicaStatus& lines) const
    {
        const auto* newest = m_copies.newest();
        if (newest == nullptr || !log.known) {
            return;
        }
        const auto& words = m_context.vocabulary;
        const auto stray = m_copies.firstDivergentIndex(log);
        if (stray != 0 && !m_context.isQuestionOpen()) {
            lines.emplace_back(words.translate("differs"), ColorRole::Bad);
        } else if (auto text = behind(log, *newest); stray == 0 && !text.empty()) {
            const auto* time = m_context.field(*log.node, "lagTime");
            if (time != nullptr && time->exists() && time->kind() == describe::ShapeKind::Duration
                && time->asDuration() >= std::chrono::milliseconds(1)) {
                text += ", " + trace::millisecondsText(time->asDuration());
            }
            lines.emplace_back(text, ColorRole::Cursor);
        }
        const bool runs = log.node->life != Life::Crashed;
        if (!log.entries.empty() && log.isUnwritten(log.last())) {
            const auto* brief = runs ? "unsynced" : "lost";
            const auto* full = runs ? "not on disk" : "lost in the crash";
            lines.emplace_back(words.translate(m_width < 90 ? brief : full),
                               runs ? ColorRole::Cursor : ColorRole::Bad);
        }
        const auto* waits = m_context.field(*log.node, "waitsFor", Facet::WaitingFor);
        if (runs && !elementsOf(waits).empty() && !m_context.isQuestionOpen()) {
            auto text = fillPlaceholders(words.waitsFor,
                                         {valueDisplayText(*waits, m_context.about, words)});
            if (elementsOf(waits).size() > 1
                && m_context.measure.width(text, Typeface::Ui, 9.5) > m_width - 4) {
                text = fillPlaceholders(words.waitsFor, {std::to_string(elementsOf(waits).size())});
            }
            lines.emplace_back(std::move(text), ColorRole::Cursor);
        }
        if (lines.empty() && stray == 0 && runs && log.last() > 0) {
            lines.emplace_back(
                words.translate(log.last() < newest->last() ? "all writes" : "up to date"),
                ColorRole::Good);
        }
    }

    void addLagInBytes(const LogRow& log, ReplicaStatus& lines) const
    {
        const auto lag = m_copies.lagBytesOf(log);
        const bool strays = m_copies.hasDiverged(log);
        if (!lag || (strays && m_context.isQuestionOpen())) {
            return;
        }
        const auto text = strays ? "differs"
            : *lag == 0          ? "up to date"
                                 : withThousandsSeparators(*lag)
                + std::string(m_width < wideStatusWidth
                                  ? " B behind"
                                  : language::plural(*lag, " byte behind", " bytes behind"));
        const auto color = *lag > 0 ? ColorRole::Cursor : ColorRole::Good;
        lines.emplace_back(m_context.vocabulary.translate(text), strays ? ColorRole::Bad : color);
    }

    /// Adds the node's clock skew if the protocol orders versions by timestamp.
    void addClock(const LogRow& log, ReplicaStatus& lines) const
    {
        const auto offset = log.node->clockOffset;
        if (offset / std::chrono::milliseconds(1) != 0 && !m_context.path("time").empty()) {
            const auto text =
                (offset > Duration{} ? "clock +" : "clock ") + trace::millisecondsText(offset);
            lines.emplace_back(m_context.vocabulary.translate(text), ColorRole::Cursor);
        }
    }

    const BoardContext& m_context;
    const ReplicaContents& m_copies;
    double m_width;
};

} // namespace

ReplicaStatus statusOfReplica(const BoardContext& context, const ReplicaContents& copies,
                              std::size_t replica, double width)
{
    return ReplicaStatusWriter(context, copies, width).statusOf(copies.replicas[replica]);
}

bool writesKey(const trace::RunInfo& about, const describe::Value& entry)
{
    const auto isRead = [&](const describe::Value& part) {
        return part.exists() && part.kind() == describe::ShapeKind::Variant
            && std::ranges::any_of(about.card.requests, [&](const node::RequestCard& request) {
                   return request.readOnly
                       && hyphenatedName(request.name) == hyphenatedName(part.name());
               });
    };
    return findDeep(entry, Facet::Key) != nullptr
        && std::ranges::none_of(elementsOf(&entry), isRead);
}

} // namespace lightcone::render
