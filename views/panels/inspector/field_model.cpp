#include "views/panels/inspector/field_model.h"

#include "views/common/theme/text.h"

#include <algorithm>
#include <utility>

namespace lightcone::panels::inspector {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

struct FieldModel::ChildSpec
{
    QString name;
    QString step;
    const Value* now = nullptr;
    const Value* before = nullptr;
    Facet facet = Facet::None;
    std::uint64_t firstNumber = 0;
    std::uint64_t hidden = 0;
    bool minor = false;
};

namespace {

constexpr std::size_t newestInLine = 3; ///< elements shown of a long list of simple values

/// The importance of a field: 0 for key fields, 1 for ordinary fields, 2 for fields that only help
/// to read others, 3 for details.
int levelOf(Facet facet)
{
    switch (facet) {
    case Facet::None:
        return 1;
    case Facet::Quorum:
    case Facet::LogStart:
    case Facet::Share:
        return 2;
    case Facet::Detail:
        return 3;
    default:
        return 0;
    }
}

bool isStructure(const describe::Shape& shape)
{
    return shape.kind == ShapeKind::Optional ? shape.of && isStructure(*shape.of)
                                             : shape.kind > ShapeKind::Optional;
}

std::vector<bool> minorOf(const std::vector<describe::FieldShape>& fields)
{
    constexpr int detail = 3;
    std::vector<bool> minor(fields.size(), true);
    std::size_t major = 0;
    for (int level = 0; level < detail; ++level) {
        for (std::size_t i = 0; i < fields.size() && major < FieldModel::majorFields; ++i) {
            if (levelOf(fields[i].facet) == level) {
                minor[i] = false;
                ++major;
            }
        }
    }
    // If the state has minor fields anyway, its raw structures become minor too. A log is exempt,
    // because its rows are readable.
    for (std::size_t i = 0; i < fields.size() && major < fields.size(); ++i) {
        minor[i] = minor[i] || (isStructure(*fields[i].shape) && fields[i].facet != Facet::Log);
    }
    return minor;
}

const Value* heldOf(const Value* value)
{
    return value != nullptr && value->exists() ? &value->held() : nullptr;
}

bool isScalar(ShapeKind kind)
{
    switch (kind) {
    case ShapeKind::List:
    case ShapeKind::Set:
    case ShapeKind::Map:
    case ShapeKind::Record:
    case ShapeKind::Variant:
    case ShapeKind::Optional:
        return false;
    default:
        return true;
    }
}

// Returns true for a list or map of records, which is shown as a count with its entries below.
// Scalar elements are shown on one line instead.
bool standsOpen(const Value& value)
{
    if (value.kind() != ShapeKind::List && value.kind() != ShapeKind::Map) {
        return false;
    }
    const auto& of = value.shape()->of;
    return of != nullptr && !isScalar(of->kind);
}

bool same(const Value* one, const Value* other)
{
    const bool oneExists = one != nullptr && one->exists();
    const bool otherExists = other != nullptr && other->exists();
    return oneExists == otherExists && (!oneExists || *one == *other);
}

std::uint64_t firstNumberOf(const Value* record)
{
    const auto* start = record != nullptr ? record->findFacet(Facet::LogStart) : nullptr;
    return start != nullptr && start->isNumber() ? static_cast<std::uint64_t>(start->asReal()) : 1;
}

} // namespace

FieldModel::FieldModel(QObject* parent)
    : QAbstractItemModel(parent)
    , m_root(std::make_unique<FieldRow>())
{
    m_root->hasBuiltChildren = true;
}

void FieldModel::setValues(Value now, Value before, describe::NodeNames names)
{
    const bool anotherShape = !m_now.exists() || !now.exists() || m_now.shape() != now.shape();
    m_names = std::move(names);
    if (anotherShape) {
        beginResetModel();
        m_now = std::move(now);
        m_before = std::move(before);
        m_root = std::make_unique<FieldRow>();
        m_root->now = m_now.exists() ? &m_now : nullptr;
        m_root->before = m_before.exists() ? &m_before : nullptr;
        buildChildren(*m_root);
        endResetModel();
        return;
    }
    // Rows point into the old values, so these must live until all rows point into the new ones.
    const Value oldNow = std::exchange(m_now, std::move(now));
    const Value oldBefore = std::exchange(m_before, std::move(before));
    m_root->now = &m_now;
    m_root->before = m_before.exists() ? &m_before : nullptr;
    update(*m_root);
}

bool FieldModel::isExpandable(const FieldRow& row)
{
    const auto* value = heldOf(row.now != nullptr ? row.now : row.before);
    return value != nullptr && row.hidden == 0 && !value->children().empty();
}

std::vector<FieldModel::ChildSpec> FieldModel::childSpecsOf(const FieldRow& row) const
{
    std::vector<ChildSpec> parts;
    const auto* now = heldOf(row.now);
    const auto* before = m_before.exists() ? heldOf(row.before) : nullptr;
    const auto* shaped = now != nullptr ? now : before;
    if (shaped == nullptr) {
        return parts;
    }
    static const Value::List nothing;
    const auto& nows = now != nullptr ? now->children() : nothing;
    const auto& befores = before != nullptr && before->shape()->kind == shaped->shape()->kind
        ? before->children()
        : nothing;
    const auto at = [](const Value::List& list, std::size_t i) {
        return i < list.size() ? &list[i] : nullptr;
    };
    if (shaped->kind() == ShapeKind::Record) {
        const auto& fields = shaped->shape()->fields;
        const auto first = firstNumberOf(now);
        const auto minor =
            &row == m_root.get() ? minorOf(fields) : std::vector<bool>(fields.size(), false);
        for (std::size_t i = 0; i < fields.size(); ++i) {
            const auto name = QString::fromStdString(fields[i].name);
            parts.push_back({name, name, at(nows, i), at(befores, i), fields[i].facet,
                             fields[i].facet == Facet::Log ? first : 0, 0, minor[i]});
        }
        return parts;
    }
    const bool isMap = shaped->kind() == ShapeKind::Map;
    const auto count = isMap ? nows.size() / 2 : nows.size();
    const auto first = count > static_cast<std::size_t>(row.shown) ? count - row.shown : 0;
    if (first > 0) {
        ChildSpec part;
        part.hidden = first;
        parts.push_back(part);
    }
    if (isMap) {
        for (auto i = first; i < count; ++i) {
            const auto key = describe::toText(nows[2 * i], m_names);
            parts.push_back({q(key), q(key), &nows[2 * i + 1],
                             before != nullptr ? before->find(key) : nullptr});
        }
        return parts;
    }
    const bool isSet = shaped->kind() == ShapeKind::Set;
    for (auto i = first; i < count; ++i) {
        const auto* old = isSet ? &nows[i] : at(befores, i);
        if (isSet && before != nullptr && std::ranges::find(befores, nows[i]) == befores.end()) {
            old = nullptr;
        }
        parts.push_back({isSet ? QStringLiteral("·") : QString::number(i + row.firstNumber),
                         QString::number(i), &nows[i], old});
    }
    return parts;
}

void FieldModel::buildChildren(FieldRow& row) const
{
    row.hasBuiltChildren = true;
    for (auto& part : childSpecsOf(row)) {
        auto child = std::make_unique<FieldRow>();
        child->parent = &row;
        child->indexInParent = static_cast<int>(row.children.size());
        child->name = part.name;
        child->pathSegment = part.step;
        child->now = part.now;
        child->before = part.before;
        child->facet = part.facet;
        child->firstNumber = part.firstNumber;
        child->hidden = part.hidden;
        child->minor = part.minor;
        child->changed = m_before.exists() && part.hidden == 0 && !same(part.now, part.before);
        row.children.push_back(std::move(child));
    }
}

void FieldModel::update(FieldRow& row)
{
    if (!row.hasBuiltChildren) {
        return;
    }
    const auto parts = childSpecsOf(row);
    const auto had = row.children.size();
    const auto parent = &row == m_root.get() ? QModelIndex() : indexOf(row);
    if (parts.size() < had) {
        beginRemoveRows(parent, static_cast<int>(parts.size()), static_cast<int>(had) - 1);
        row.children.resize(parts.size());
        endRemoveRows();
    }
    const auto common = row.children.size();
    for (std::size_t i = 0; i < common; ++i) {
        auto& child = *row.children[i];
        const auto& part = parts[i];
        child.name = part.name;
        child.pathSegment = part.step;
        child.now = part.now;
        child.before = part.before;
        child.firstNumber = part.firstNumber;
        child.hidden = part.hidden;
        child.changed = m_before.exists() && part.hidden == 0 && !same(part.now, part.before);
        update(child);
    }
    if (common > 0) {
        emit dataChanged(index(0, 0, parent),
                         index(static_cast<int>(common) - 1, ColumnCount - 1, parent));
    }
    if (parts.size() > common) {
        beginInsertRows(parent, static_cast<int>(common), static_cast<int>(parts.size()) - 1);
        for (auto i = common; i < parts.size(); ++i) {
            auto child = std::make_unique<FieldRow>();
            child->parent = &row;
            child->indexInParent = static_cast<int>(i);
            child->name = parts[i].name;
            child->pathSegment = parts[i].step;
            child->now = parts[i].now;
            child->before = parts[i].before;
            child->facet = parts[i].facet;
            child->firstNumber = parts[i].firstNumber;
            child->hidden = parts[i].hidden;
            child->minor = parts[i].minor;
            child->changed =
                m_before.exists() && parts[i].hidden == 0 && !same(parts[i].now, parts[i].before);
            row.children.push_back(std::move(child));
        }
        endInsertRows();
    }
}

void FieldModel::reveal(const QModelIndex& index)
{
    auto* row = rowOf(index);
    if (row == nullptr || row->hidden == 0) {
        return;
    }
    row->parent->shown += revealStep;
    update(*row->parent);
}

FieldModel::FieldRow* FieldModel::rowOf(const QModelIndex& index) const
{
    return index.isValid() ? static_cast<FieldRow*>(index.internalPointer()) : m_root.get();
}

QModelIndex FieldModel::indexOf(const FieldRow& row, int column) const
{
    return createIndex(row.indexInParent, column, const_cast<FieldRow*>(&row));
}

QModelIndex FieldModel::index(int row, int column, const QModelIndex& parent) const
{
    auto* above = rowOf(parent);
    if (row < 0 || column < 0 || column >= ColumnCount
        || static_cast<std::size_t>(row) >= above->children.size()) {
        return {};
    }
    return createIndex(row, column, above->children[static_cast<std::size_t>(row)].get());
}

QModelIndex FieldModel::parent(const QModelIndex& child) const
{
    const auto* row = rowOf(child);
    if (row == nullptr || row->parent == nullptr || row->parent == m_root.get()) {
        return {};
    }
    return indexOf(*row->parent);
}

int FieldModel::rowCount(const QModelIndex& parent) const
{
    if (parent.column() > 0) {
        return 0;
    }
    auto* row = rowOf(parent);
    if (!row->hasBuiltChildren) {
        buildChildren(*row);
    }
    return static_cast<int>(row->children.size());
}

int FieldModel::columnCount(const QModelIndex& /*parent*/) const
{
    return ColumnCount;
}

bool FieldModel::hasChildren(const QModelIndex& parent) const
{
    if (parent.column() > 0) {
        return false;
    }
    const auto* row = rowOf(parent);
    return row->hasBuiltChildren ? !row->children.empty() : isExpandable(*row);
}

QString FieldModel::text(const Value* value, const FieldRow& row) const
{
    if (value == nullptr || !value->exists()) {
        return QStringLiteral("—");
    }
    const auto& held = value->held();
    if (value->isEmptyOptional()) {
        return QStringLiteral("—");
    }
    if (standsOpen(held)) {
        const auto count =
            held.kind() == ShapeKind::Map ? held.children().size() / 2 : held.children().size();
        return QStringLiteral("[%1]").arg(count);
    }
    if (const auto& all = held.children();
        held.kind() == ShapeKind::List && all.size() > static_cast<std::size_t>(visibleElements)) {
        QStringList newest{QStringLiteral("…")};
        for (auto i = all.size() - newestInLine; i < all.size(); ++i) {
            newest << q(describe::toText(all[i], m_names));
        }
        return QStringLiteral("[%1] %2").arg(all.size()).arg(newest.join(QStringLiteral(", ")));
    }
    const bool entry = row.parent != nullptr && row.parent->facet == Facet::Log;
    return QString::fromStdString(entry ? describe::brief(held, m_names)
                                        : describe::toText(held, m_names));
}

QVariant FieldModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const auto& row = *rowOf(index);
    switch (role) {
    case Qt::DisplayRole:
        if (row.hidden > 0) {
            return index.column() == Now
                ? QVariant(tr("%n more before", nullptr, static_cast<int>(row.hidden)))
                : QVariant(QStringLiteral("…"));
        }
        if (index.column() == Name) {
            return row.name;
        }
        if (index.column() == Now) {
            return text(row.now, row);
        }
        return row.changed ? QVariant(text(row.before, row)) : QVariant();
    case Qt::ToolTipRole: {
        const auto* value = index.column() == Before ? row.before : row.now;
        if (value == nullptr || !value->exists() || (index.column() == Before && !row.changed)) {
            return {};
        }
        auto whole = QString::fromStdString(describe::toText(*value, m_names));
        return plainTooltip(whole.size() > 2000 ? whole.left(2000) + QStringLiteral("…") : whole);
    }
    case ChangedRole:
        return row.changed;
    case HiddenRole:
        return static_cast<qulonglong>(row.hidden);
    case MinorRole:
        return row.minor;
    case FoldedRole:
        return row.minor
            && (!row.changed || heldOf(row.now) == nullptr || isStructure(*row.now->shape()));
    case LogRole:
        return row.facet == Facet::Log;
    case PathRole: {
        QString path;
        for (const auto* each = &row; each != nullptr && each->parent != nullptr;
             each = each->parent) {
            path =
                path.isEmpty() ? each->pathSegment : each->pathSegment + QStringLiteral(".") + path;
        }
        return path;
    }
    default:
        return {};
    }
}

QVariant FieldModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    switch (section) {
    case Name:
        return tr("Field");
    case Now:
        return tr("Now");
    default:
        return tr("Before");
    }
}

} // namespace lightcone::panels::inspector
