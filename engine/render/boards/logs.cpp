#include "engine/describe/text.h"
#include "engine/describe/utf8.h"
#include "engine/render/boards/log_row.h"
#include "engine/render/topology/topology_highlight.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <set>
#include <utility>

// The board of logs: a row for each node and a column for each index.
namespace lightcone::render {

using describe::Facet;
using describe::Value;

namespace {

constexpr double columnGap = 5;
constexpr double foldWidth = 16;
constexpr double snapshotWidth = 58;
constexpr double widestEntry = 116;

/// A column shows one log index, or a folded range of indexes.
struct LogColumn
{
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    bool folded = false;
    double x = 0;
    double width = 0;
};

class LogsBoard
{
public:
    explicit LogsBoard(BoardContext& context)
        : m_context(context)
        , m_rows(context.drawNodeRows(context.members("rows"), context.body.y + 17,
                                      context.body.y + context.body.height - 14))
        , m_highlights(context.options.highlight, context.state, context.trace,
                       context.about.names())
    {
        for (const auto* node : m_rows.nodes) {
            m_logs.push_back(logOf(context, *node));
            m_asked[node->id] = indexOfRequest(context, m_logs.back());
            m_last = std::max(m_last, m_logs.back().last());
        }
        m_leader = leaderAmong(context, m_logs);
    }

    void draw()
    {
        layOutColumns();
        drawIndexes();
        for (std::size_t row = 0; row < m_logs.size(); ++row) {
            drawRow(row);
            drawProgress(row);
        }
        if (!m_context.isQuestionOpen() && m_context.staging.shows("conclusions")) {
            const bool isContradicted = frameContradicted();
            if (!frameReplaced() && !isContradicted && !m_context.options.request) {
                frameNewest();
            }
        }
        drawKey();
    }

private:
    [[nodiscard]] std::uint64_t replacedFrom(const LogRow& log) const
    {
        const bool follows = m_leader != nullptr && m_leader != &log && !log.hasHoles;
        return follows ? firstReplaced(log, *m_leader) : 0;
    }

    /// Returns why a committed entry cannot stay, or an empty text if nothing contradicts it. A
    /// crashed node counts too, because it may have responded to a client.
    [[nodiscard]] std::string contradictionOf(const LogRow& log, std::uint64_t index) const
    {
        const auto* entry = log.at(index);
        if (entry == nullptr || !log.isCommitted(index) || !m_showsCommitted
            || !m_context.staging.shows("violations")) {
            return {};
        }
        const auto name = m_context.about.nameOf(log.node->id);
        if (const auto first = replacedFrom(log);
            first != 0 && first <= index && m_leader->known && m_leader->epoch >= log.epoch) {
            return fmt::format("{} committed entry {}, but the leader lacks it", name, index);
        }
        // Compare slots by value, because one value can be chosen under several ballots. Compare
        // the entries of other logs by epoch.
        const auto names = m_context.about.names();
        const auto rival = std::ranges::find_if(m_logs, [&](const LogRow& other) {
            const auto* theirs = other.isCommitted(index) ? other.at(index) : nullptr;
            return theirs != nullptr
                && (log.hasHoles ? entryText(*theirs, names) != entryText(*entry, names)
                                 : entryEpoch(*theirs) != entryEpoch(*entry));
        });
        return rival == m_logs.end() ? std::string()
                                     : fmt::format("{} and {} disagree on entry {}", name,
                                                   m_context.about.nameOf(rival->node->id), index);
    }

    [[nodiscard]] ColorRole colorOfEpoch(std::uint64_t epoch) const
    {
        return m_showsEpochs ? termColor(epoch) : ColorRole::Calm;
    }

    /// Shortens a long key by cutting off its start, as in "…der-3=213", because long keys usually
    /// differ at the end.
    static void shortenKey(std::string& entry)
    {
        constexpr std::size_t longest = 12;
        constexpr std::size_t kept = 5;
        if (const auto end = entry.find_first_of("= ");
            end > longest && end < entry.size() && entry[end] == '=') {
            entry.replace(0, describe::utf8Prefix(entry, end - kept).size(), "…");
        }
    }

    [[nodiscard]] CellStyle styleOf(const LogRow& log, std::uint64_t index,
                                    const Value& entry) const
    {
        const auto epoch = entryEpoch(entry);
        const bool committed = !log.committed || !m_showsCommitted || log.isCommitted(index);
        CellStyle look{committed ? CellStyle::Variant::Solid : CellStyle::Variant::Dashed,
                       valueDisplayText(entry, m_context.about, m_context.vocabulary),
                       colorOfEpoch(epoch),
                       epoch != 0 && m_showsEpochs ? std::to_string(epoch) : ""};
        shortenKey(look.text);
        look.color = colorNamedBy(look.text).value_or(look.color);
        look.struck = log.node->life == trace::Life::Crashed && log.isUnwritten(index);
        look.highlighted = m_asked.at(log.node->id) == index
            || (m_highlights.isActive()
                && m_highlights.hasEntry(entryText(entry, m_context.about.names()), epoch));
        return look;
    }

    /// Returns the column width for an index. The cells show the entries' texts, or only their
    /// epochs if m_withTexts is false.
    [[nodiscard]] double widthAt(std::uint64_t index) const
    {
        const auto& measure = m_context.measure;
        double width = std::max(m_withTexts ? 50.0 : 22.0,
                                measure.width(std::to_string(index), Typeface::Data, 10.5));
        width = index == 1 && m_withTexts && endOfSnapshots() > 0 ? snapshotWidth : width;
        for (const auto& log : m_logs) {
            if (const auto* entry = log.at(index)) {
                const auto look = styleOf(log, index, *entry);
                const double number = measure.width(look.number, Typeface::UiBold, 10.5);
                const double text =
                    m_withTexts ? measure.width(look.text, Typeface::Data, 11.5) + 6 : 0;
                width = std::max(width, std::min(widestEntry, std::ceil(number + text + 10)));
            }
        }
        return width;
    }

    /// The last index that every snapshot covers; 0 if there is none.
    [[nodiscard]] std::uint64_t endOfSnapshots() const
    {
        std::uint64_t end = 0;
        for (const auto& log : m_logs) {
            end = log.start > 1 && (end == 0 || log.start <= end) ? log.start - 1 : end;
        }
        return end;
    }

    /// Creates a column for each index in `widths`, and folds the indexes between them. Returns
    /// true if all columns fit.
    bool layOut(const std::map<std::uint64_t, double>& widths)
    {
        m_columns.clear();
        double x = m_rows.left;
        std::uint64_t next = 1;
        for (const auto& [index, width] : widths) {
            const auto fold = [&](std::uint64_t last, double room) {
                if (last >= next) {
                    m_columns.push_back({next, last, true, x, room});
                    x += room + columnGap;
                    next = last + 1;
                }
            };
            // The snapshot gets its own folded column, separate from the folded entries that follow
            // it.
            if (next == 1) {
                fold(std::min(endOfSnapshots(), index - 1), snapshotWidth);
            }
            fold(index - 1, foldWidth);
            m_columns.push_back({index, index, false, x, width});
            x += width + columnGap;
            next = index + 1;
        }
        return x - columnGap <= m_rows.right;
    }

    /// Returns the index of the newest entry that carries data, or 0 if none of the last ten does.
    static std::uint64_t newestData(const LogRow& log)
    {
        for (auto index = log.last(); log.at(index) != nullptr && log.last() - index < 10;
             --index) {
            if (findDeep(*log.at(index), Facet::Content) != nullptr) {
                return index;
            }
        }
        return 0;
    }

    /// Selects the indexes that get their own columns. The end of each log, its newest data entry
    /// and the index where it diverges from the leader come first. The remaining width is filled
    /// backwards from the newest entry.
    void foldColumns()
    {
        std::vector<std::uint64_t> requested{std::max<std::uint64_t>(m_last, 1)};
        std::uint64_t oldest = m_last;
        for (const auto& log : m_logs) {
            requested.insert(requested.begin() + 1, m_asked.at(log.node->id));
            requested.push_back(newestData(log));
            requested.push_back(replacedFrom(log));
            requested.push_back(log.entries.empty() ? 0 : log.last());
            oldest = std::min(oldest, log.start);
        }
        for (auto index = m_last;
             index >= std::max<std::uint64_t>(oldest, 1) && m_last - index < 60; --index) {
            requested.push_back(index);
        }
        std::map<std::uint64_t, double> widths;
        for (const auto index : requested) {
            if (index == 0 || widths.contains(index)) {
                continue;
            }
            widths.emplace(index, widthAt(index));
            if (!layOut(widths) && widths.size() > 1) {
                widths.erase(index);
                break;
            }
        }
        layOut(widths);
    }

    /// Returns true if the recent entries have several epochs and no keys, as in a paper's figure.
    [[nodiscard]] bool isAboutEpochs() const
    {
        std::set<std::uint64_t> epochs;
        bool hasData = false;
        for (const auto& log : m_logs) {
            for (auto index = log.last(); log.at(index) != nullptr && log.last() - index < 30;
                 --index) {
                epochs.insert(entryEpoch(*log.at(index)));
                hasData = hasData || findDeep(*log.at(index), Facet::Key) != nullptr;
            }
        }
        return epochs.size() > 1 && !hasData;
    }

    void layOutColumns()
    {
        foldColumns();
        if (m_showsEpochs && std::ranges::any_of(m_columns, &LogColumn::folded)
            && isAboutEpochs()) {
            m_withTexts = false;
            foldColumns();
        }
        // Empty columns show where the logs will grow.
        for (;;) {
            const auto last = m_columns.back();
            const double x = last.x + last.width + columnGap;
            const double width = widthAt(last.last + 1);
            if (x + width > m_rows.right) {
                return;
            }
            m_columns.push_back({last.last + 1, last.last + 1, false, x, width});
        }
    }

    [[nodiscard]] const LogColumn* columnOf(std::uint64_t index) const
    {
        const auto found = std::ranges::find_if(m_columns, [index](const LogColumn& column) {
            return index >= column.first && index <= column.last;
        });
        return found != m_columns.end() ? &*found : nullptr;
    }

    void drawIndexes()
    {
        for (const auto& column : m_columns) {
            const auto range = fmt::format("{}–{}", column.first, column.last);
            const bool fits = m_context.measure.width(range, Typeface::Data, 10.5) <= column.width;
            const auto text = column.first == column.last && (!column.folded || fits)
                ? std::to_string(column.first)
                : fits ? range
                       : "···";
            m_context.drawing.add(TextItem{{column.x + column.width / 2, m_rows.top - 7},
                                           text,
                                           ColorRole::Muted,
                                           10.5,
                                           text == "···" ? Typeface::Ui : Typeface::Data,
                                           Align::Centre});
        }
    }

    /// Returns a cell source that leads to the event that put the entry at this index.
    [[nodiscard]] CellSource sourceOf(const LogRow& log, std::uint64_t index, std::string tip) const
    {
        const auto read = [index, logPath = std::string(m_context.path("log", Facet::Log)),
                           startPath = std::string(m_context.path("start", Facet::LogStart))](
                              const Value& state) {
            const auto start =
                numberIn(startPath.empty() ? nullptr : state.findPath(startPath)).value_or(1);
            const auto& entries = elementsOf(state.findPath(logPath));
            return index < start                 ? "snapshot"
                : index - start < entries.size() ? describe::toText(entries[index - start])
                                                 : std::string();
        };
        CellSource source{log.node->id, read, {}, std::move(tip)};
        source.logIndex = index;
        return source;
    }

    /// Draws one block across all columns that the snapshot covers. Returns the block's right edge.
    double drawSnapshot(const LogRow& log, double y)
    {
        double right = 0;
        for (const auto& column : m_columns) {
            right = column.last < log.start ? column.x + column.width : right;
        }
        if (right > 0) {
            // For a real system, the trace keeps only the log's tail. The node may have no snapshot
            // at all, so the missing part is labelled "earlier".
            const auto word = m_context.vocabulary.translate(
                !trace::capabilitiesOf(m_context.about).seesEachState ? "earlier" : "snapshot");
            const Rect rect{m_rows.left, y, right - m_rows.left, m_rows.height};
            m_context.drawCell(
                rect, {CellStyle::Variant::Solid, rect.width >= 50 ? word : "", ColorRole::Faint},
                fmt::format("{} snapshot {}", log.node->id.value, log.start),
                sourceOf(log, log.start - 1, fmt::format("{} 1–{}", word, log.start - 1)));
        }
        return right;
    }

    void drawRow(std::size_t row)
    {
        const auto& log = m_logs[row];
        const double y = m_rows.y(row);
        const double snapshotEnd = drawSnapshot(log, y);
        for (const auto& column : m_columns) {
            const Rect rect{column.x, y, column.width, m_rows.height};
            const auto* entry = log.at(std::max(column.first, log.start));
            if (column.x < snapshotEnd) {
                continue;
            }
            if (entry == nullptr && !column.folded && column.first < log.last()) {
                m_context.drawCell(rect,
                                   {CellStyle::Variant::Empty,
                                    m_withTexts ? m_context.vocabulary.translate("hole") : ""},
                                   {}, {});
            } else if (entry == nullptr) {
                const bool unknown = !log.known && &column == &m_columns.front();
                m_context.drawCell(
                    rect, {unknown ? CellStyle::Variant::Unknown : CellStyle::Variant::Empty}, {},
                    {});
            } else if (column.folded) {
                m_context.drawing.add(RectItem{rect, 4, {colorOfEpoch(entryEpoch(*entry)), 0.26}});
                if (m_context.measure.width("···", Typeface::Ui, 10.5) <= rect.width) {
                    m_context.drawText({{rect.centre().x, rect.centre().y + 4},
                                        "···",
                                        ColorRole::Muted,
                                        10.5,
                                        Typeface::Ui,
                                        Align::Centre},
                                       rect.width);
                }
            } else {
                drawEntry(log, column.first, rect);
            }
        }
        const auto* column = columnOf(std::min(log.committed.value_or(0), log.last()));
        if (column != nullptr && m_showsCommitted) {
            const double x = column->x + column->width + columnGap / 2;
            const auto first = m_context.drawing.items.size();
            m_context.drawing.add(
                LineItem{{x, y - 2}, {x, y + m_rows.height + 2}, {ColorRole::Good, 2.6}});
            m_context.drawing.assignKeys(first, fmt::format("{} committed", log.node->id.value));
        }
    }

    void drawEntry(const LogRow& log, std::uint64_t index, const Rect& rect)
    {
        auto look = styleOf(log, index, *log.at(index));
        auto source = sourceOf(log, index,
                               m_context.vocabulary.translate(fmt::format("entry {}", index)) + ": "
                                   + look.text);
        m_hasEpochs = m_hasEpochs || !look.number.empty();
        if (!m_withTexts) {
            look.text.clear();
        }
        m_context.drawCell(rect, look, fmt::format("{} {}", log.node->id.value, index),
                           std::move(source));
        if (log.isUnwritten(index) && m_context.staging.shows("disks")) {
            (look.struck ? m_hasLost : m_hasUnwritten) = true;
            m_context.drawing.add(diskMark({rect.x + rect.width - 3, rect.y + 1}, look.struck));
        }
    }

    static IconItem diskMark(Point at, bool lost)
    {
        return {lost ? IconKind::Crash : IconKind::Clock, at, 12,
                lost ? ColorRole::Bad : ColorRole::Cursor};
    }
    static EllipseItem matchMark(Point at) { return {at, 2.6, 2.6, {ColorRole::Strong}}; }
    static PathItem nextMark(Point at)
    {
        return {{{at.x, at.y - 3}, {at.x + 4, at.y + 3}, {at.x - 4, at.y + 3}},
                {ColorRole::Strong, 0},
                true,
                {ColorRole::Strong},
                true};
    }

    /// Draws the leader's match index and next index for a follower, below the follower's row.
    /// Outside lessons, the user asks for these marks by selecting one of the two nodes.
    void drawProgress(std::size_t row)
    {
        const auto& node = *m_logs[row].node;
        if (m_leader == nullptr || m_leader->node == &node || m_rows.pitch - m_rows.height < 6) {
            return;
        }
        const auto selected = m_context.options.selected;
        if (!m_context.isInLesson() && selected != node.id && selected != m_leader->node->id) {
            return;
        }
        for (const std::string_view meaning : {"match", "next"}) {
            const auto index =
                numberIn(entryFor(m_context.field(*m_leader->node, meaning), node.id));
            const auto* column = index ? columnOf(*index) : nullptr;
            if (column == nullptr || !m_context.showsField(meaning)) {
                continue;
            }
            const bool isMatch = meaning == "match";
            const double aside = !column->folded ? 0 : isMatch ? -4 : 4;
            const Point at{column->x + column->width / 2 + aside,
                           m_rows.y(row) + m_rows.height + 4};
            const auto first = m_context.drawing.items.size();
            m_context.drawing.add(isMatch ? Shape(matchMark(at)) : Shape(nextMark(at)));
            m_context.drawing.assignKeys(first, fmt::format("{} {}", node.id.value, meaning));
            (isMatch ? m_hasMatch : m_hasNext) = true;
        }
    }

    /// Marks the committed entries that another log contradicts. Only these entries get a red
    /// frame: a correct run also replaces entries, but never committed ones. Returns whether there
    /// are any.
    bool frameContradicted()
    {
        for (const auto& column : m_columns) {
            for (std::size_t row = 0; row < m_logs.size() && !column.folded; ++row) {
                const auto text = contradictionOf(m_logs[row], column.first);
                if (text.empty()) {
                    continue;
                }
                const Rect cell{column.x, m_rows.y(row), column.width, m_rows.height};
                m_context.drawFrame(cell.grown(-0.5), ColorRole::Bad);
                m_context.drawing.add(
                    IconItem{IconKind::Violation, {cell.x, cell.y - 1}, 13, ColorRole::Bad});
                m_contradicted.emplace(row, column.first);
                if (m_contradicted.size() == 1) {
                    m_context.drawCaption(m_context.vocabulary.translate(text), ColorRole::Bad,
                                          cell.centre().x);
                }
            }
        }
        return !m_contradicted.empty();
    }

    /// Frames the entries that the leader will replace, except those that frameContradicted() has
    /// marked. Returns true if there are any.
    bool frameReplaced()
    {
        if (!m_context.path("slots").empty()) {
            return frameOutvoted();
        }
        std::optional<double> middle;
        for (std::size_t row = 0; row < m_logs.size(); ++row) {
            auto from = replacedFrom(m_logs[row]);
            while (m_contradicted.contains({row, from})) {
                ++from;
            }
            const auto* first = from <= m_logs[row].last() ? columnOf(from) : nullptr;
            const auto* last = columnOf(m_logs[row].last());
            if (first != nullptr && last != nullptr && m_logs[row].node->life == trace::Life::Up) {
                const Rect cells{first->x, m_rows.y(row), last->x + last->width - first->x,
                                 m_rows.height};
                m_context.drawFrame(cells.grown(-0.5), ColorRole::Cursor);
                middle = cells.centre().x;
            }
        }
        if (middle) {
            m_context.drawCaption(
                m_context.vocabulary.translate("differs from the leader: may be replaced"),
                ColorRole::Cursor, *middle);
        }
        return middle.has_value();
    }

    /// Frames the entries that differ from the value that some node knows to be chosen for their
    /// slot. This applies to protocols that decide each slot separately. Returns true if there are
    /// any.
    bool frameOutvoted()
    {
        const auto names = m_context.about.names();
        std::optional<double> middle;
        for (const auto& column : m_columns) {
            const auto index = column.first;
            const auto knower = std::ranges::find_if(m_logs, [index](const LogRow& log) {
                return log.isCommitted(index) && log.at(index) != nullptr;
            });
            for (std::size_t row = 0; row < m_logs.size() && knower != m_logs.end(); ++row) {
                const auto* own = column.folded ? nullptr : m_logs[row].at(index);
                if (own != nullptr && !m_contradicted.contains({row, index})
                    && entryText(*own, names) != entryText(*knower->at(index), names)) {
                    const Rect cell{column.x, m_rows.y(row), column.width, m_rows.height};
                    m_context.drawFrame(cell.grown(-0.5), ColorRole::Cursor);
                    middle = cell.centre().x;
                }
            }
        }
        if (middle) {
            m_context.drawCaption(m_context.vocabulary.translate("differs from what was chosen"),
                                  ColorRole::Cursor, *middle);
        }
        return middle.has_value();
    }

    /// Adds a caption such as "x=1 is in 2 of 3 logs" if some log lacks the newest data entry.
    void frameNewest()
    {
        for (auto column = m_columns.rbegin(); column != m_columns.rend(); ++column) {
            const auto index = column->first;
            const auto* entry = column->folded ? nullptr : commonestAt(index);
            if (entry == nullptr || findDeep(*entry, Facet::Content) == nullptr) {
                continue;
            }
            const auto copies = copiesOf(*entry, index);
            if (copies < m_logs.size() && m_logs.size() == m_context.members("rows").size()) {
                const auto text =
                    fmt::format("{} is in {} of {} logs",
                                valueDisplayText(*entry, m_context.about, m_context.vocabulary),
                                copies, m_logs.size());
                m_context.drawCaption(m_context.vocabulary.translate(text), ColorRole::Cursor,
                                      column->x + column->width / 2);
            }
            return;
        }
    }

    [[nodiscard]] std::size_t copiesOf(const Value& entry, std::uint64_t index) const
    {
        const auto names = m_context.about.names();
        return static_cast<std::size_t>(std::ranges::count_if(m_logs, [&](const LogRow& log) {
            const auto* own = log.at(index);
            const bool lost = log.node->life == trace::Life::Crashed && log.isUnwritten(index);
            return index < log.start
                || (own != nullptr && !lost && entryText(*own, names) == entryText(entry, names));
        }));
    }

    [[nodiscard]] const Value* commonestAt(std::uint64_t index) const
    {
        const Value* commonest = nullptr;
        std::size_t maximum = 0;
        for (const auto& log : m_logs) {
            const auto* entry = log.at(index);
            if (const auto copies = entry != nullptr ? copiesOf(*entry, index) : 0;
                copies > maximum) {
                commonest = entry;
                maximum = copies;
            }
        }
        return commonest;
    }

    /// Draws the legend for the markers that appear on the board.
    void drawKey()
    {
        const auto& words = m_context.vocabulary;
        std::vector<std::string> parts;
        if (m_showsCommitted && !m_context.path("committed", Facet::Committed).empty()) {
            const bool isBySlot = !m_context.path("slots").empty();
            parts.push_back(
                words.translate(isBySlot ? "solid: known to be chosen" : "solid: committed"));
        }
        if (const auto epoch = m_context.path("epoch", Facet::Epoch);
            m_hasEpochs && !epoch.empty()) {
            parts.push_back(fillPlaceholders(words.translate("number and colour: {}"),
                                             {words.displayName(epoch)}));
        }
        m_context.drawLegendText(parts);
        Point at{m_context.body.x + 5, m_context.body.y + m_context.body.height - 4};
        const auto add = [&](bool used, Shape mark, std::string_view meaning) {
            const TextItem text{
                {at.x + 10, at.y + 3.8}, words.translate(meaning), ColorRole::Muted, 10.5};
            const auto box = textBounds(m_context.measure, text);
            if (used && m_context.staging.shows("legend") && box.x + box.width <= m_rows.right) {
                m_context.drawing.add(std::move(mark));
                m_context.drawing.add(text);
                at.x = box.x + box.width + 18;
            }
        };
        add(m_hasLost, diskMark(at, true), "lost in the crash");
        add(m_hasUnwritten, diskMark(at, false), "not on disk");
        add(m_hasMatch, matchMark(at), "match index");
        add(m_hasNext, nextMark(at), "next index");
    }

    BoardContext& m_context;
    NodeRows m_rows;
    HighlightSet m_highlights;
    std::map<NodeId, std::uint64_t> m_asked{}; ///< see indexOfRequest()
    std::vector<LogRow> m_logs{};
    const LogRow* m_leader = nullptr;
    std::uint64_t m_last = 0; ///< the highest index of any log
    std::vector<LogColumn> m_columns{};
    std::set<std::pair<std::size_t, std::uint64_t>> m_contradicted{}; ///< by row and index
    bool m_showsEpochs = m_context.showsField("epoch", Facet::Epoch);
    bool m_showsCommitted = m_context.showsField("committed", Facet::Committed);
    bool m_withTexts = true;
    bool m_hasEpochs = false;
    bool m_hasLost = false;
    bool m_hasUnwritten = false;
    bool m_hasMatch = false;
    bool m_hasNext = false;
};

} // namespace

void drawLogs(BoardContext& context)
{
    context.centreBody(31 + maxRowPitch * static_cast<double>(context.members("rows").size()));
    LogsBoard(context).draw();
}

} // namespace lightcone::render
