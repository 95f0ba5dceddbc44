#include "engine/describe/text.h"
#include "engine/render/boards/board_context.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

// The board of fields has a column for each node, and a row for each field of the nodes' state.
namespace lightcone::render {

namespace {

constexpr double fieldsHead = 20;
constexpr double minFieldColumn = 44;
constexpr double minFieldRow = 17;

CellStyle styleOfField(const BoardContext& context, const trace::NodeState& node,
                       const describe::FieldShape& field)
{
    using describe::Facet;
    const ValueFormatter scope(context.about, node);
    const auto* value = scope.find(field.name);
    const auto& covered = context.options.coveredFields;
    // In a real system, the card hides a polled field when the node has not reported that field.
    // Show such a field as unknown.
    const auto* card = scope.firstMatching(context.about.card.pictures.fields, field.name);
    const bool isUntold = card != nullptr && card->words.empty() && !card->when.empty()
        && !trace::capabilitiesOf(context.about).seesRequests;
    if (value == nullptr || !value->exists() || isUntold
        || (value->kind() == describe::ShapeKind::Optional && value->children().empty())
        || std::ranges::find(covered, field.name) != covered.end()) {
        return {CellStyle::Variant::Unknown};
    }
    CellStyle look{node.life == trace::Life::Up ? CellStyle::Variant::Solid
                                                : CellStyle::Variant::Dashed,
                   scope.formatPath(field.name, context.vocabulary), ColorRole::Line};
    if (field.facet == Facet::Role) {
        const auto role = context.roleText(node);
        look.text = role.text;
        look.color = role.color == ColorRole::Muted ? ColorRole::Line : role.color;
    } else if (const auto epoch = numberIn(value); epoch && field.facet == Facet::Epoch) {
        look.color = termColor(*epoch);
    }
    return look;
}

/// Returns the fields that the card lists as `row`, or all fields if the card lists none.
std::vector<describe::FieldShape> chosenFields(const node::BoardCard& card,
                                               const describe::Shape& state)
{
    std::vector<describe::FieldShape> fields;
    for (const auto& each : card.fields) {
        if (const auto place = each.meaning == "row" ? state.fieldIndex(each.path) : std::nullopt) {
            fields.push_back(state.fields[*place]);
        }
    }
    return fields.empty() ? state.fields : fields;
}

} // namespace

void drawFields(BoardContext& context)
{
    const auto& shape = context.about.card.state;
    auto nodes = context.visibleNodes(context.members("columns"));
    if (!shape || shape->kind != describe::ShapeKind::Record || nodes.empty()) {
        return;
    }
    const auto fields = chosenFields(context.card, *shape);
    const auto& body = context.body;
    const double height = body.height - fieldsHead;
    const auto rows = std::min(fields.size(), static_cast<std::size_t>(height / minFieldRow));
    double gutter = 0;
    for (std::size_t row = 0; row < rows; ++row) {
        const auto name = context.vocabulary.translate(fields[row].name);
        gutter = std::max(gutter, context.measure.width(name, Typeface::Ui, 11) + 8);
    }
    gutter = std::min(gutter, body.width / 3);
    const auto all = nodes.size();
    const auto maximum = static_cast<std::size_t>((body.width - gutter) / minFieldColumn);
    nodes = context.selectNodesToFit(std::move(nodes), maximum, maximum);
    const double width = std::min(150.0, (body.width - gutter) / static_cast<double>(nodes.size()));
    const double pitch =
        std::floor(std::min(34.0, height / static_cast<double>(std::max<std::size_t>(rows, 1))));
    const auto xOf = [&](std::size_t column) {
        return body.x + gutter + width * static_cast<double>(column);
    };
    for (std::size_t column = 0; column < nodes.size(); ++column) {
        const auto& node = *nodes[column];
        context.drawText({{xOf(column) + width / 2, body.y + 12},
                          context.about.nameOf(node.id),
                          ColorRole::Text,
                          12.5,
                          Typeface::UiBold,
                          Align::Centre},
                         width - 4, {HitTarget::Kind::Node, node.lastStep, node.id});
    }
    for (std::size_t row = 0; row < rows; ++row) {
        const auto& field = fields[row];
        const double y = body.y + fieldsHead + pitch * static_cast<double>(row);
        context.drawText({{body.x, y + pitch / 2 + 2},
                          context.vocabulary.translate(field.name),
                          ColorRole::Muted,
                          11},
                         gutter - 4);
        const auto read = [name = field.name](const describe::Value& state) {
            const auto* value = state.find(name);
            return value != nullptr ? describe::toText(*value) : std::string();
        };
        for (std::size_t column = 0; column < nodes.size(); ++column) {
            const auto& node = *nodes[column];
            const auto look = styleOfField(context, node, field);
            context.drawCell({xOf(column) + 2, y, width - 4, pitch - 4}, look,
                             fmt::format("{} {}", node.id.value, row),
                             {node.id, read, {}, look.text});
        }
    }
    if (nodes.size() < all) {
        context.drawCaption(
            context.vocabulary.counted(all - nodes.size(), "1 more node", "{} more nodes"),
            ColorRole::Muted, body.x + body.width);
    }
    if (rows < fields.size()) {
        context.drawCaption(
            context.vocabulary.counted(fields.size() - rows, "1 more field", "{} more fields"),
            ColorRole::Muted, body.x);
    }
    context.drawLegendText({context.vocabulary.translate("click a value to see where it was set")});
}

} // namespace lightcone::render
