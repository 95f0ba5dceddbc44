#include "engine/render/boards/board_context.h"

#include "engine/analysis/requests/requests.h"
#include "engine/describe/generated_keys.h"
#include "engine/faults/actions/verbs.h"
#include "engine/render/drawing/absence.h"
#include "engine/render/topology/topology_fold.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace lightcone::render {

using describe::Facet;
using trace::Life;

namespace {

constexpr double boardMargin = 14;
constexpr double titleHeight = 34;
constexpr double captionHeight = 26;
constexpr double minPitch = 17;
constexpr double maxFreePitch = 60;
constexpr double roleSpace = 70;

bool hasLessonTexts(std::string_view scenario)
{
    while (!scenario.empty()) {
        if (faults::actions::splitVerb(trace::takeUpTo(scenario, "\n")).word == "say") {
            return true;
        }
    }
    return false;
}

/// Returns the nodes whose logs are far shorter than the longest log. A small lag is ignored,
/// because under load all logs differ by a few entries.
std::set<NodeId> nodesFarBehind(const BoardContext& context,
                                const std::vector<const trace::NodeState*>& nodes)
{
    constexpr std::uint64_t usual = 8;
    std::map<NodeId, std::uint64_t> ends;
    std::uint64_t longest = 0;
    for (const auto* node : nodes) {
        ends[node->id] = numberIn(context.field(*node, "start", Facet::LogStart)).value_or(1)
            + elementsOf(context.field(*node, "log", Facet::Log)).size();
        longest = std::max(longest, ends[node->id]);
    }
    std::set<NodeId> behind;
    for (const auto& [node, end] : ends) {
        if (longest - end > usual) {
            behind.insert(node);
        }
    }
    return behind;
}

} // namespace

BoardContext::BoardContext(const trace::RunInfo& theAbout, const trace::ClusterState& theState,
                           const trace::Trace* theTrace, const TopologyOptions& theOptions,
                           const TextMeasure& theMeasure, const node::BoardCard& theCard)
    : about(theAbout)
    , state(theState)
    , trace(theTrace)
    , options(theOptions)
    , measure(theMeasure)
    , vocabulary(theOptions.vocabulary)
    , card(theCard)
    , staging(stagingOf(theOptions.vocabulary))
    , body{boardMargin, titleHeight, options.width - 2 * boardMargin,
           options.height - titleHeight - captionHeight}
    , m_isInLesson(vocabulary.staging != nullptr || hasLessonTexts(about.scenario))
{
}

std::string_view BoardContext::path(std::string_view meaning) const
{
    const auto found = std::ranges::find(card.fields, meaning, &node::FieldCard::meaning);
    return found != card.fields.end() ? found->path : std::string_view();
}

std::string_view BoardContext::path(std::string_view meaning, Facet facet) const
{
    const auto given = path(meaning);
    const auto& shape = about.card.state;
    const auto index =
        given.empty() && shape && facet != Facet::None ? shape->fieldWith(facet) : std::nullopt;
    return index ? shape->fields[*index].name : given;
}

const describe::Value* BoardContext::field(const trace::NodeState& node, std::string_view meaning,
                                           Facet facet) const
{
    const auto where = path(meaning, facet);
    return where.empty() ? nullptr : ValueFormatter(about, node).find(where);
}

std::vector<const trace::NodeState*> BoardContext::members(std::string_view meaning) const
{
    std::vector<const trace::NodeState*> nodes;
    for (const auto& member : about.members) {
        const auto* node = state.node(member.id);
        if (node != nullptr && (!member.spare || node->life != Life::NotStarted)
            && ValueFormatter(about, *node).holds(path(meaning))) {
            nodes.push_back(node);
        }
    }
    return nodes;
}

std::vector<const trace::NodeState*>
BoardContext::visibleNodes(std::vector<const trace::NodeState*> nodes) const
{
    std::erase_if(nodes, [&](const trace::NodeState* node) { return !staging.shows(node->id); });
    return nodes;
}

std::string BoardContext::ownNameOf(NodeId node) const
{
    auto name = about.nameOf(node);
    const auto renamed = std::ranges::find(staging.nodeRenames, name, &Renames::value_type::second);
    return renamed != staging.nodeRenames.end() ? renamed->first : name;
}

bool BoardContext::showsField(std::string_view meaning, Facet facet) const
{
    return staging.showsField(path(meaning, facet));
}

void BoardContext::centreBody(double height)
{
    if (!staging.timelinePicture && height < body.height) {
        body.y += std::floor((body.height - height) / 2);
        body.height = height;
    }
}

std::vector<const trace::NodeState*> BoardContext::selectNodesToFit(
    std::vector<const trace::NodeState*> nodes, std::size_t room, std::size_t maximum,
    const std::function<std::string(const trace::NodeState&)>& more) const
{
    constexpr std::size_t minShown = 5;
    if (nodes.size() <= room) {
        return nodes;
    }
    auto likeness = appearanceKeysOf(about, state, options);
    const auto behind = nodesFarBehind(*this, nodes);
    std::map<std::string, std::size_t> sizes;
    for (const auto* node : nodes) {
        likeness[node->id] += (behind.contains(node->id) ? "!" : " ") + (more ? more(*node) : "");
        ++sizes[likeness[node->id]];
    }
    // Group the nodes by appearance. The first node of every group ranks above the second node of
    // any group, and small groups rank above large ones.
    std::map<std::string, std::size_t> seen;
    std::vector<std::tuple<int, std::size_t, std::size_t, NodeId>> ranked;
    std::size_t needed = 0;
    for (const auto* node : nodes) {
        const auto& kind = likeness[node->id];
        const bool isFirst = ++seen[kind] == 1;
        const bool isAsked = options.request && options.request->nodes.size() < nodes.size()
            && options.request->involvesNode(node->id);
        const int rank = node->id == options.selected         ? 0
            : isAsked || isAlwaysDrawn(about, *node, options) ? 1
            : isFirst                                         ? 2
            : 2 * sizes[kind] <= nodes.size()                 ? 3
                                                              : 4;
        needed += rank < 4 ? 1 : 0;
        ranked.emplace_back(rank, sizes[kind], ranked.size(), node->id);
    }
    std::ranges::sort(ranked);
    ranked.resize(std::min(maximum, std::max(needed, minShown)));
    std::erase_if(nodes, [&](const trace::NodeState* node) {
        return std::ranges::none_of(
            ranked, [&](const auto& each) { return std::get<NodeId>(each) == node->id; });
    });
    return nodes;
}

bool BoardContext::isHighlighted(NodeId node) const
{
    return std::ranges::find(options.highlight.nodes, node) != options.highlight.nodes.end();
}

void BoardContext::drawText(TextItem item, double room, const HitTarget& target)
{
    item.text = describe::withShortKeys(std::move(item.text));
    item = fitText(measure, std::move(item), room);
    if (!item.text.empty()) {
        drawing.add(std::move(item), target);
    }
}

TextItem BoardContext::roleText(const trace::NodeState& node) const
{
    const bool isUnheard = std::ranges::contains(options.silentNodes, node.id);
    if (node.life == Life::Crashed || (node.life != Life::Up && !isUnheard)) {
        const auto down = downNodeLabels(about, trace, node.id, state.event, vocabulary).state;
        return {{},
                node.life == Life::Crashed ? down
                    : node.life == Life::Paused
                    ? vocabulary.isPaused
                    : unstartedLabel(about, trace, node.id, state.event, vocabulary),
                node.life == Life::Crashed ? ColorRole::Bad : ColorRole::Muted,
                10.5};
    }
    if (isUnheard) {
        const bool isLog = trace::capabilitiesOf(about).readsLines;
        return {{},
                vocabulary.translate(isLog ? "log ends here" : "no response"),
                ColorRole::Muted,
                10.5};
    }
    const auto& covered = options.coveredFields;
    if (std::ranges::find(covered, path("role", Facet::Role)) != covered.end()) {
        return {};
    }
    const auto role = roleOf(about, node, vocabulary);
    const bool plain = role.tone == describe::Tone::Neutral || role.tone == describe::Tone::Calm;
    const bool repeatsName = role.name == about.nameOf(node.id);
    return {{}, repeatsName ? "" : role.name, plain ? ColorRole::Muted : colorOf(role.tone), 10.5};
}

NodeRows BoardContext::drawNodeRows(std::vector<const trace::NodeState*> nodes, double top,
                                    double bottom)
{
    const auto maximum = static_cast<std::size_t>(std::max(2.0, (bottom - top) / minPitch));
    nodes = visibleNodes(std::move(nodes));
    const auto all = nodes.size();
    nodes = selectNodesToFit(std::move(nodes), maximum, maximum - 1);
    const auto count = static_cast<double>(
        std::clamp<std::size_t>(nodes.size() + 1, 1, std::max<std::size_t>(all, 1)));
    const double pitch =
        std::floor(std::min(isInLesson() ? maxRowPitch : maxFreePitch, (bottom - top) / count));
    const bool twoLines = pitch >= 28;
    double names = 0;
    for (const auto* node : nodes) {
        names = std::max(names, measure.width(about.nameOf(node->id), Typeface::UiBold, 12.5));
    }
    names = std::min(names, body.width / 4);
    const double gutter = twoLines ? std::max(names, roleSpace) : names + 6 + roleSpace;
    NodeRows rows{std::move(nodes),
                  std::ceil(body.x + gutter + 6),
                  body.x + body.width,
                  top,
                  pitch,
                  std::min(30.0, std::floor(pitch * 0.76))};
    for (std::size_t i = 0; i < rows.nodes.size(); ++i) {
        const auto& node = *rows.nodes[i];
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        auto role = roleText(node);
        // A fixed role would blink as its node becomes busy and idle.
        const auto member = std::ranges::find(about.members, node.id, &node::Member::id);
        const bool isFixed = member != about.members.end() && role.color == ColorRole::Busy
            && role.text == vocabulary.displayName(member->role);
        const bool isOrdinary = (role.color == ColorRole::Muted || isFixed) && node.life == Life::Up
            && !std::ranges::contains(options.silentNodes, node.id);
        if (isOrdinary && !isInLesson()) {
            role.text.clear();
        }
        const double middle = rows.y(i) + rows.height / 2;
        const bool makesRoom = twoLines && !role.text.empty() && isInLesson();
        const double base = makesRoom ? middle - 2 : middle + 4.5;
        drawText({{body.x, base},
                  about.nameOf(node.id),
                  isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                  12.5,
                  Typeface::UiBold},
                 names + 1, target);
        role.at = twoLines ? Point{body.x, base + 12} : Point{body.x + names + 6, base};
        drawText(std::move(role), (twoLines ? gutter : roleSpace) + 4, target);
    }
    if (rows.nodes.size() < all) {
        drawText({{body.x, rows.y(rows.nodes.size()) + 11},
                  vocabulary.counted(all - rows.nodes.size(), "1 more node", "{} more nodes"),
                  ColorRole::Muted,
                  10.5},
                 body.width);
    }
    return rows;
}

HitTarget BoardContext::hitTargetOf(CellSource cell)
{
    cells.push_back(std::move(cell));
    return {HitTarget::Kind::Cell, cells.back().event, cells.back().node, {}, cells.size() - 1};
}

void BoardContext::drawCell(const Rect& rect, const CellStyle& look, std::string_view name,
                            CellSource cell)
{
    using Style = CellStyle::Variant;
    const double radius = std::min(5.0, rect.height / 4);
    const double size = std::clamp(std::floor(rect.height * 0.62), 9.5, 12.0);
    const double base = rect.centre().y + size * 0.36;
    if (look.variant == Style::Empty || look.variant == Style::Unknown) {
        drawing.add(RectItem{rect, radius, {ColorRole::Raised}});
        drawText({{rect.centre().x, base},
                  look.variant == Style::Unknown ? "?" : look.text,
                  ColorRole::Muted,
                  size - 1,
                  Typeface::Ui,
                  Align::Centre},
                 rect.width - 4);
        return;
    }
    const auto subject = hitTargetOf(std::move(cell));
    const bool solid = look.variant == Style::Solid;
    if (look.highlighted) {
        drawing.add(RectItem{
            rect.grown(2), radius + 2, {}, false, {ColorRole::Cursor, 3, Dash::Solid, 0.55}, true});
    }
    const auto first = drawing.items.size();
    drawing.add(RectItem{rect,
                         radius,
                         {look.color, solid ? 0.3 : 0.1},
                         true,
                         {look.color, 1.3, solid ? Dash::Solid : Dash::Dashed},
                         true},
                subject);
    double left = rect.x + 3;
    const double right = rect.x + rect.width - 3;
    if (look.text.empty()) {
        drawText({{rect.centre().x, base},
                  look.number,
                  ColorRole::Text,
                  size,
                  Typeface::UiBold,
                  Align::Centre,
                  1,
                  look.struck},
                 rect.width - 2, subject);
    } else {
        if (!look.number.empty()) {
            drawing.add(
                TextItem{{left + 2, base}, look.number, look.color, size - 1.5, Typeface::UiBold},
                subject);
            left += measure.width(look.number, Typeface::UiBold, size - 1.5) + 6;
        }
        drawText({{(left + right) / 2, base},
                  look.text,
                  ColorRole::Text,
                  size,
                  Typeface::Data,
                  Align::Centre,
                  1,
                  look.struck},
                 right - left, subject);
    }
    drawing.assignKeys(
        first, fmt::format("{} {} {} {} {}", name, look.number, look.text, solid, look.struck));
}

void BoardContext::drawFrame(const Rect& around, ColorRole color)
{
    drawing.add(RectItem{around.grown(3), 7, {}, false, {color, 1.8}, true});
}

void BoardContext::drawCaption(const std::string& text, ColorRole color, double x)
{
    if (!staging.shows("conclusions")) {
        return;
    }
    auto item = fitText(
        measure,
        {{0, captionBaseline()}, describe::withShortKeys(text), color, 12, Typeface::UiBold},
        body.width);
    auto box = textBounds(measure, item);
    const double last = std::max(body.x, body.x + body.width - box.width);
    constexpr double gap = 14;
    const double requested = std::clamp(x - box.width / 2, body.x, last);
    std::vector places{requested};
    for (const auto& other : m_captions) {
        places.push_back(std::min(other.x + other.width + gap, last));
        places.push_back(std::max(other.x - gap - box.width, body.x));
    }
    std::ranges::stable_sort(places, {}, [&](double left) { return std::abs(left - requested); });
    for (const double left : places) {
        box.x = left;
        if (std::ranges::none_of(m_captions,
                                 [&](const Rect& other) { return other.overlaps(box.grown(8)); })) {
            m_captions.push_back(box);
            item.at.x = left;
            const auto first = drawing.items.size();
            drawing.add(std::move(item));
            drawing.assignKeys(first, text);
            return;
        }
    }
}

void BoardContext::drawLegendText(const std::vector<std::string>& parts)
{
    if (!staging.shows("legend")) {
        return;
    }
    const double right = body.x + body.width;
    auto line =
        options.request ? analysis::requests::nameOf(options.request->id, about) : std::string();
    for (const auto& part : parts) {
        auto longer = line.empty() ? part : fmt::format("{} · {}", line, part);
        if (measure.width(longer, Typeface::Ui, 11) <= right - titleEnd) {
            line = std::move(longer);
        }
    }
    drawText({{right, staging.hasSinglePicture() ? body.y - 11 : 23},
              line,
              ColorRole::Muted,
              11,
              Typeface::Ui,
              Align::Right},
             right - titleEnd);
}

} // namespace lightcone::render
