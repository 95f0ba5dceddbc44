#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"

#include <QAbstractItemModel>

#include <memory>
#include <optional>
#include <vector>

namespace lightcone::panels::inspector {

/// A value as a tree, with one row for each field, element or entry. A row has its current and its
/// previous text. The rows of a container are created on access. A new value updates the existing
/// rows, so that expanded rows stay expanded.
class FieldModel final : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Column { Name, Now, Before, ColumnCount };
    enum Role {
        ChangedRole = Qt::UserRole, ///< bool
        PathRole, ///< the complete path for Value::findPath
        HiddenRole, ///< the number of hidden entries, in their placeholder row
        LogRole, ///< bool: a list that should be expanded by default
        MinorRole, ///< bool: a field of the state that few users need
        FoldedRole, ///< bool: a minor field, unless it is a plain value that has just changed
    };

    /// A large container shows only this many elements, the newest ones. A placeholder row shows
    /// the number of hidden elements, and reveals `revealStep` of them at a time.
    static constexpr int visibleElements = 5;
    static constexpr int revealStep = 40;

    /// The number of a state's fields that are not minor. Facets decide which fields these are.
    static constexpr std::size_t majorFields = 12;

    explicit FieldModel(QObject* parent = nullptr);

    /// If `before` equals `now`, nothing is marked as changed. An absent value is not compared.
    void setValues(describe::Value now, describe::Value before, describe::NodeNames names);

    /// Shows more of the elements that a HiddenRole row stands for.
    void reveal(const QModelIndex& index);

    [[nodiscard]] QModelIndex index(int row, int column,
                                    const QModelIndex& parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex& child) const override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] bool hasChildren(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    struct FieldRow
    {
        FieldRow* parent = nullptr;
        int indexInParent = 0;
        QString name;
        QString pathSegment; ///< the row's part of the path; may be empty
        const describe::Value* now = nullptr; ///< points into m_now; nullptr if it was removed
        const describe::Value* before = nullptr; ///< points into m_before
        bool changed = false;
        describe::Facet facet = describe::Facet::None;
        std::uint64_t firstNumber = 0; ///< for a log: the number of its first entry
        int shown = visibleElements;
        std::uint64_t hidden = 0; ///< the number of hidden entries, in their placeholder row
        bool minor = false;
        bool hasBuiltChildren = false;
        std::vector<std::unique_ptr<FieldRow>> children;
    };

    /// What a child row will contain.
    struct ChildSpec;

    [[nodiscard]] FieldRow* rowOf(const QModelIndex& index) const;
    [[nodiscard]] QModelIndex indexOf(const FieldRow& row, int column = 0) const;
    [[nodiscard]] static bool isExpandable(const FieldRow& row);
    [[nodiscard]] std::vector<ChildSpec> childSpecsOf(const FieldRow& row) const;
    void buildChildren(FieldRow& row) const;
    void update(FieldRow& row);
    [[nodiscard]] QString text(const describe::Value* value, const FieldRow& row) const;

    describe::Value m_now;
    describe::Value m_before;
    describe::NodeNames m_names = describe::plainNames();
    std::unique_ptr<FieldRow> m_root;
};

} // namespace lightcone::panels::inspector
