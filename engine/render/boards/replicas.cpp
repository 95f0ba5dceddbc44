#include "engine/describe/generated_keys.h"
#include "engine/language/plural.h"
#include "engine/render/boards/replica_contents.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <fmt/format.h>

// The board of replicas: a box for each copy of the data, side by side, and a row for each key.
namespace lightcone::render {

using describe::Facet;
using trace::Life;

namespace {

constexpr double minReplicaPitch = 56;
constexpr double readableReplicaPitch = 78;
constexpr double replicaHead = 42;
constexpr double replicaFoot = 34;
constexpr double replicaRemark = 13;
constexpr std::size_t maxSiblingsShown = 3;

/// Returns true if a log entry writes a key. No-ops and configuration entries have no key. A read
/// that goes through the log has a key, but does not change it.
bool isWrite(const trace::RunInfo& about, const describe::Value& entry)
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

/// A row of the board: one key, and each visible replica's values for that key.
struct ReplicaKey
{
    std::string key;
    std::vector<std::vector<ReplicaValue>> values{};
    std::size_t lines = 1;
};

class ReplicasBoard
{
public:
    explicit ReplicasBoard(BoardContext& context)
        : m_context(context)
        , m_copies(context)
        , m_isStar(context.path("flow") == "star")
        , m_top(context.body.y + (m_isStar ? 20 : 6))
        , m_bottom(context.body.y + context.body.height - 2)
    {
    }

    void draw()
    {
        chooseReplicas();
        chooseKeys();
        for (std::size_t column = 0; column < m_count; ++column) {
            drawBox(column);
            if (m_context.staging.shows("lag")) {
                drawLag(column);
                drawLagInBytes(column);
            }
            drawClock(column);
        }
        drawFlow();
        double y = m_top + replicaHead;
        for (const auto& key : m_keys) {
            drawKeyRow(key, y);
            y += m_line * static_cast<double>(key.lines);
        }
        if (!m_context.isQuestionOpen()) {
            conclude();
        }
        drawLegend();
    }

private:
    [[nodiscard]] double remarkSpace() const { return m_copies.hasVersions() ? replicaRemark : 0; }

    /// Selects the replicas that fit, and moves them to the front of the list.
    void chooseReplicas()
    {
        // Five replicas are common, so up to five may get boxes that are too narrow for some words.
        // Larger clusters show only as many boxes as stay readable.
        const double width = m_context.body.width - 24;
        const auto maximum = static_cast<std::size_t>(
            std::max(std::min(5.0, width / minReplicaPitch), width / readableReplicaPitch));
        std::vector<const trace::NodeState*> nodes;
        nodes.reserve(m_copies.replicas.size());
        for (const auto& log : m_copies.replicas) {
            nodes.push_back(log.node);
        }
        nodes = m_context.visibleNodes(std::move(nodes));
        const auto all = nodes.size();
        nodes = m_context.selectNodesToFit(std::move(nodes), maximum, maximum);
        m_count = nodes.size();
        m_foldedNodes = all - m_count;
        std::stable_partition(
            m_copies.replicas.begin(), m_copies.replicas.end(),
            [&](const LogRow& log) { return std::ranges::contains(nodes, log.node); });
    }

    void chooseKeys()
    {
        const auto& body = m_context.body;
        const bool hasLag = m_copies.newest() != nullptr || !m_context.path("lagBytes").empty();
        const double foot = hasLag           ? replicaFoot
            : m_context.path("time").empty() ? 2
                                             : replicaFoot / 2;
        const double height = m_bottom - m_top - replicaHead - foot;
        const auto room = static_cast<std::size_t>(std::max(1.0, height / (21 + remarkSpace())));
        const auto keys = m_copies.keys();
        std::size_t lines = 0;
        double names = 10;
        for (const auto& key : keys) {
            ReplicaKey row{key};
            for (std::size_t column = 0; column < m_count; ++column) {
                row.values.push_back(m_copies.valuesOf(m_copies.replicas[column], key));
                row.lines = std::max(row.lines, row.values.back().size());
            }
            row.lines = std::min({row.lines, maxSiblingsShown, room});
            if (lines + row.lines > room) {
                break;
            }
            lines += row.lines;
            names = std::max(
                names, m_context.measure.width(describe::withShortKeys(key), Typeface::Data, 13));
            m_keys.push_back(std::move(row));
        }
        m_folded = std::max(keys.size(), m_copies.maxKeyCount()) - m_keys.size();
        m_first = m_keys.empty() ? std::string() : m_keys.front().key;
        std::ranges::sort(m_keys, {}, &ReplicaKey::key);
        m_line = std::floor(std::min(
            40 + remarkSpace(), height / static_cast<double>(std::max<std::size_t>(lines, 1))));
        // Leave room for at least two values, so that the boxes rarely change their size.
        const double spare = std::max(
            0.0, height - m_line * static_cast<double>(std::max<std::size_t>(lines, 2)) - 6);
        m_top += std::floor(spare * 0.4);
        m_bottom -= std::floor(spare * 0.6);
        m_left = body.x + std::ceil(std::min(names, body.width / 5)) + 8;
        m_gap = m_copies.view.empty() || m_isStar || m_count > 4 ? 10 : 24;
        m_pitch =
            std::floor(std::min(190.0,
                                (body.x + body.width - m_left + m_gap)
                                    / static_cast<double>(std::max<std::size_t>(m_count, 1))));
    }

    [[nodiscard]] Rect boxAt(std::size_t column) const
    {
        return {m_left + m_pitch * static_cast<double>(column), m_top, m_pitch - m_gap,
                m_bottom - m_top};
    }

    /// The column of a node; m_count if it has none.
    [[nodiscard]] std::size_t columnOf(NodeId node) const
    {
        std::size_t column = 0;
        while (column < m_count && m_copies.replicas[column].node->id != node) {
            ++column;
        }
        return column;
    }

    void centred(const std::string& text, const Rect& box, double y, ColorRole color,
                 double size = 10.5)
    {
        m_context.drawText({{box.centre().x, y}, text, color, size, Typeface::Ui, Align::Centre},
                           box.width - 4);
    }

    void drawBox(std::size_t column)
    {
        const auto& node = *m_copies.replicas[column].node;
        const auto box = boxAt(column);
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        const auto first = m_context.drawing.items.size();
        const bool crashed = node.life == Life::Crashed;
        m_context.drawing.add(RectItem{
            box,
            8,
            {},
            false,
            {crashed ? ColorRole::Bad : ColorRole::Faint, 1, crashed ? Dash::Dashed : Dash::Solid},
            true});
        m_context.drawText({{box.centre().x, box.y + 18},
                            m_context.about.nameOf(node.id),
                            m_context.isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                            13,
                            Typeface::UiBold,
                            Align::Centre},
                           box.width - 4, target);
        auto role = m_context.roleText(node);
        role.at = {box.centre().x, box.y + 32};
        role.align = Align::Centre;
        m_context.drawText(std::move(role), box.width - 4, target);
        m_context.drawing.assignKeys(first, fmt::format("replica {}", node.id.value));
    }

    /// Draws the replication arrows: from the primary to each backup, or along the chain.
    void drawFlow()
    {
        const Stroke stroke{ColorRole::Muted, 1.5};
        const auto& view = m_copies.view;
        for (std::size_t i = 1; i < view.size(); ++i) {
            const auto from = columnOf(view[m_isStar ? 0 : i - 1]);
            const auto to = columnOf(view[i]);
            if (from == m_count || to == m_count) {
                continue;
            }
            if (m_isStar) {
                const double start = boxAt(from).centre().x;
                const double end = boxAt(to).centre().x;
                const double y = m_top - 15;
                m_context.drawing.add(PathItem{{{start, m_top}, {start, y}, {end, y}}, stroke});
                m_context.drawing.add(LineItem{{end, y}, {end, m_top - 1}, stroke, true});
            } else {
                const double x = boxAt(to).x;
                m_context.drawing.add(
                    LineItem{{x - m_gap + 1, m_top + 22}, {x - 1, m_top + 22}, stroke, true});
            }
        }
    }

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
            writes += entry != nullptr && isWrite(m_context.about, *entry) ? 1 : 0;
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
                                             + (m_pitch < 120 ? "" : unit) + " behind");
    }

    /// Draws the replica's status relative to the newest replica, at the bottom of its box.
    void drawLag(std::size_t column)
    {
        const auto& log = m_copies.replicas[column];
        const auto* newest = m_copies.newest();
        if (newest == nullptr || !log.known) {
            return;
        }
        const auto& words = m_context.vocabulary;
        std::vector<std::pair<std::string, ColorRole>> lines;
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
            lines.emplace_back(words.translate(m_pitch < 90 ? brief : full),
                               runs ? ColorRole::Cursor : ColorRole::Bad);
        }
        const auto* waits = m_context.field(*log.node, "waitsFor", Facet::WaitingFor);
        if (runs && !elementsOf(waits).empty() && !m_context.isQuestionOpen()) {
            lines.emplace_back(fillPlaceholders(words.waitsFor,
                                                {valueDisplayText(*waits, m_context.about, words)}),
                               ColorRole::Cursor);
        }
        if (lines.empty() && stray == 0 && runs && log.last() > 0) {
            lines.emplace_back(
                words.translate(log.last() < newest->last() ? "all writes" : "up to date"),
                ColorRole::Good);
        }
        lines.resize(std::min<std::size_t>(lines.size(), 2));
        double y = m_bottom - 8 - 13 * static_cast<double>(lines.size());
        for (const auto& [text, color] : lines) {
            y += 13;
            centred(text, boxAt(column), y, color, 11);
        }
    }

    void drawLagInBytes(std::size_t column)
    {
        const auto& log = m_copies.replicas[column];
        const auto lag = m_copies.lagBytesOf(log);
        const bool strays = m_copies.hasDiverged(log);
        if (!lag || (strays && m_context.isQuestionOpen())) {
            return;
        }
        const auto text = strays ? "differs"
            : *lag == 0          ? "up to date"
                                 : withThousandsSeparators(*lag)
                + std::string(m_pitch < 120
                                  ? " B behind"
                                  : language::plural(*lag, " byte behind", " bytes behind"));
        const auto color = *lag > 0 ? ColorRole::Cursor : ColorRole::Good;
        centred(m_context.vocabulary.translate(text), boxAt(column), m_bottom - 8,
                strays ? ColorRole::Bad : color, 11);
    }

    /// Draws the node's clock skew if the protocol orders versions by timestamp.
    void drawClock(std::size_t column)
    {
        const auto offset = m_copies.replicas[column].node->clockOffset;
        if (offset / std::chrono::milliseconds(1) != 0 && !m_context.path("time").empty()) {
            const auto text =
                (offset > Duration{} ? "clock +" : "clock ") + trace::millisecondsText(offset);
            centred(m_context.vocabulary.translate(text), boxAt(column), m_bottom - 8,
                    ColorRole::Cursor, 11);
        }
    }

    [[nodiscard]] static CellStyle styleOf(const ReplicaValue& held, bool crashed)
    {
        using ValueState = ReplicaValue::State;
        const bool settled = held.state != ValueState::Unapplied && held.state != ValueState::Hint;
        const auto color = held.state == ValueState::Stale ? ColorRole::Cursor
            : held.state == ValueState::Diverged           ? ColorRole::Bad
            : held.state == ValueState::Sibling            ? termColor(2 + held.sibling % 3)
                                                           : ColorRole::Calm;
        CellStyle look{settled ? CellStyle::Variant::Solid : CellStyle::Variant::Dashed, held.text,
                       colorNamedBy(held.text).value_or(color)};
        look.struck = crashed && held.unwritten;
        return look;
    }

    void drawKeyRow(const ReplicaKey& row, double top)
    {
        const double height = m_line - remarkSpace() - (m_line > 30 ? 6 : 3);
        m_context.drawText({{m_context.body.x, top + height / 2 + 4.5},
                            row.key,
                            ColorRole::Text,
                            13,
                            Typeface::Data},
                           m_left - m_context.body.x - 6);
        for (std::size_t column = 0; column < m_count; ++column) {
            const auto& log = m_copies.replicas[column];
            const auto box = boxAt(column);
            const auto& values = row.values[column];
            Rect rect{box.x + 5, top, box.width - 10, height};
            if (values.empty()) {
                const bool known = m_copies.isKnown(log);
                m_context.drawCell(
                    rect, {known ? CellStyle::Variant::Empty : CellStyle::Variant::Unknown}, {},
                    {});
            }
            for (std::size_t line = 0; line < std::min(values.size(), row.lines); ++line) {
                auto held = values[line];
                if (line + 1 == row.lines && values.size() > row.lines) {
                    held.remark = m_context.vocabulary.translate(
                        fmt::format("and {} more", values.size() - row.lines));
                }
                drawValue(held, log, row.key, rect);
                rect.y += m_line;
            }
        }
    }

    void drawValue(const ReplicaValue& held, const LogRow& log, const std::string& key,
                   const Rect& rect)
    {
        using ValueState = ReplicaValue::State;
        const auto node = log.node->id;
        auto look = styleOf(held, log.node->life == Life::Crashed);
        if (held.state == ValueState::Stale) {
            // Add the word "stale" if it fits, because colour alone must not carry the meaning.
            const auto word = m_context.vocabulary.translate("stale");
            const double needed =
                m_context.measure.width(word + look.text, Typeface::Data, 12) + 12;
            look.number = needed <= rect.width ? word : "";
        }
        m_hasComing = m_hasComing || held.state == ValueState::Unapplied;
        m_context.drawCell(rect, look, fmt::format("{} {} {}", node.value, key, held.remark),
                           {node, m_copies.readerOf(key, held.state), {}, key + ": " + held.text});
        if (held.unwritten && !look.struck) {
            m_context.drawing.add(IconItem{
                IconKind::Disk, {rect.x + rect.width - 3, rect.y + 1}, 13, ColorRole::Cursor});
        }
        centred(held.remark, rect.grown(5), rect.y + rect.height + 11,
                held.state == ValueState::Hint ? ColorRole::Calm : ColorRole::Muted, 10);
    }

    void tell(const std::string& text, ColorRole color)
    {
        m_context.drawCaption(m_context.vocabulary.translate(text), color, m_context.body.x);
    }

    void conclude()
    {
        for (const auto& node : m_context.state.nodes) {
            if (const auto lost = numberIn(m_context.field(node, "lost")).value_or(0); lost > 0) {
                tell(fmt::format("acknowledged writes lost: {}", lost), ColorRole::Bad);
            }
        }
        for (const auto& log : m_copies.replicas) {
            if (m_copies.hasDiverged(log)) {
                tell(m_context.about.nameOf(log.node->id) + " has diverged", ColorRole::Bad);
            }
        }
        const auto first = std::ranges::find(m_keys, m_first, &ReplicaKey::key);
        if (first != m_keys.end()) {
            tellOfKey(*first);
        }
        tellOfQuorums();
    }

    void tellOfKey(const ReplicaKey& row)
    {
        using ValueState = ReplicaValue::State;
        std::string old;
        bool hasSiblings = false;
        for (std::size_t column = 0; column < m_count; ++column) {
            const auto& values = row.values[column];
            const auto has = [&](ValueState is) {
                return std::ranges::find(values, is, &ReplicaValue::state) != values.end();
            };
            hasSiblings = hasSiblings || has(ValueState::Sibling);
            old += has(ValueState::Stale)
                ? " " + m_context.about.nameOf(m_copies.replicas[column].node->id)
                : "";
        }
        const auto* newest = m_copies.newest();
        if (hasSiblings) {
            tell(fmt::format("concurrent versions of {}", row.key), ColorRole::Strong);
        } else if (newest != nullptr && !m_context.options.request) {
            tellOfNewestWrite(*newest);
        } else if (!old.empty()) {
            tell(fmt::format("{} is stale on{}", row.key, old), ColorRole::Cursor);
        } else if (m_copies.differIn(row.key)) {
            tell(fmt::format("the replicas of {} differ", row.key), ColorRole::Cursor);
        }
    }

    void tellOfNewestWrite(const LogRow& newest)
    {
        // A log may end with entries that write no key.
        constexpr std::uint64_t furthest = 16;
        auto index = newest.last();
        const auto* entry = newest.at(index);
        while (entry != nullptr && !isWrite(m_context.about, *entry)) {
            entry = newest.last() - index < furthest ? newest.at(--index) : nullptr;
        }
        if (entry == nullptr) {
            return;
        }
        const auto disks = std::ranges::count_if(m_copies.replicas, [&](const LogRow& log) {
            const auto* own = log.at(index);
            return index < log.start
                || (own != nullptr && entryEpoch(*own) == entryEpoch(*entry)
                    && !log.isUnwritten(index));
        });
        const auto all = m_copies.replicas.size();
        tell(fmt::format("{} is on {} of {} disks",
                         valueDisplayText(*entry, m_context.about, m_context.vocabulary), disks,
                         all),
             static_cast<std::size_t>(disks) == all ? ColorRole::Good : ColorRole::Cursor);
    }

    [[nodiscard]] std::optional<std::uint64_t> parameter(std::string_view meaning) const
    {
        return numberIn(ValueFormatter(m_context.about, nullptr).find(m_context.path(meaning)));
    }

    /// Adds a caption for a read or write that still waits for a quorum of responses.
    void tellOfQuorums()
    {
        for (const auto& log : m_copies.replicas) {
            const auto& pairs = elementsOf(m_context.field(*log.node, "operations"));
            if (pairs.size() < 2 || log.node->life != Life::Up) {
                continue;
            }
            const ValueFormatter operation(m_context.about, &pairs.back());
            const bool reads = operation.holds(m_context.path("reading"));
            const auto needed = parameter(reads ? "readQuorum" : "writeQuorum");
            if (needed && operation.holds(m_context.path("open"))) {
                const auto answers = operation.formatPath(
                    m_context.path(reads ? "readAnswers" : "writeAnswers"), {});
                tell(fmt::format("{} has {} of {} responses", m_context.about.nameOf(log.node->id),
                                 answers, *needed),
                     ColorRole::Cursor);
                return;
            }
        }
    }

    void drawLegend()
    {
        const auto& words = m_context.vocabulary;
        std::vector<std::string> parts;
        if (m_folded > 0) {
            parts.push_back(words.counted(m_folded, "1 more key", "{} more keys"));
        }
        if (m_foldedNodes > 0) {
            parts.push_back(words.counted(m_foldedNodes, "1 more node", "{} more nodes"));
        }
        if (m_hasComing) {
            parts.push_back(words.translate("dashed: received, not yet applied"));
        }
        if (parameter("readQuorum") && parameter("writeQuorum")) {
            parts.push_back(
                words.translate(fmt::format("quorums: write {}, read {}", *parameter("writeQuorum"),
                                            *parameter("readQuorum"))));
        }
        if (m_keys.empty()) {
            const bool known = std::ranges::all_of(
                m_copies.replicas, [&](const LogRow& log) { return m_copies.isKnown(log); });
            parts.push_back(words.translate(known ? "no data yet" : "unknown"));
        }
        m_context.drawLegendText(parts);
    }

    BoardContext& m_context;
    ReplicaContents m_copies;
    bool m_isStar;
    double m_top;
    double m_bottom;
    std::vector<ReplicaKey> m_keys{};
    std::string m_first{}; ///< the most relevant key
    std::size_t m_folded = 0; ///< a lower bound on the number of hidden keys
    std::size_t m_count = 0; ///< the number of replicas that fit
    std::size_t m_foldedNodes = 0;
    double m_left = 0;
    double m_pitch = 0;
    double m_gap = 0;
    double m_line = 0; ///< the height of one value, with its gap
    bool m_hasComing = false;
};

} // namespace

void drawReplicas(BoardContext& context)
{
    ReplicasBoard(context).draw();
}

} // namespace lightcone::render
