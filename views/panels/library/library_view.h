#pragma once

#include "views/common/theme/theme.h"

#include <QAbstractItemModel>
#include <QLineEdit>
#include <QSortFilterProxyModel>
#include <QStringList>
#include <QTreeView>
#include <QWidget>

#include <memory>
#include <vector>

namespace lightcone::panels::library {

/// A scenario that can be opened.
struct LibraryItem
{
    QString title;
    QString summary;
    QString path;
    int minutes = 0; ///< the time to read and watch the lesson; 0 if unknown
    QStringList injectedBugs{}; ///< the injected bugs that the lesson demonstrates
    bool core = false; ///< true for the few lessons that the path teaches first
    QStringList topics{}; ///< textbook terms for the search, in any language
    QString englishTitle{};
    bool borrowed = false; ///< true if the lesson belongs to another path, which also lists it
};

/// A learning path with its lessons, which cover one protocol, or one subject across protocols.
struct LessonGroup
{
    QString family; ///< "Consensus"
    QString title; ///< "Raft"
    QString summary;
    std::vector<LibraryItem> items;
    QString subtitle{}; ///< what the lessons are about, in a few words
    QString id{}; ///< the same in all languages: "raft"
};

/// Sorts the groups by protocol family, in the recommended order of learning.
std::vector<LessonGroup> sortedByFamily(std::vector<LessonGroup>);

/// A tree of families, protocols and scenarios, followed by the recent files.
class LibraryModel final : public QAbstractItemModel
{
    Q_OBJECT

public:
    // With an underlying type here, lupdate 6.8 misses the classes that follow.
    enum class Level { Family, Protocol, Item };
    enum Role {
        LevelRole = Qt::UserRole, ///< int(Level)
        PathRole, ///< the file of an item
        SearchRole, ///< all searchable words of a row
        GroupRole, ///< for an item: the id of its group
    };

    explicit LibraryModel(QObject* parent = nullptr);

    void setGroups(std::vector<LessonGroup> shelves, const QStringList& recent);

    [[nodiscard]] QModelIndex index(int row, int column,
                                    const QModelIndex& parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex& child) const override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;

private:
    struct LibraryRow
    {
        Level level = Level::Family;
        QString title;
        QString summary;
        QString path;
        QStringList topics;
        QString group;
        LibraryRow* parent = nullptr;
        int indexInParent = 0;
        std::vector<std::unique_ptr<LibraryRow>> children;
    };

    [[nodiscard]] LibraryRow* rowOf(const QModelIndex& index) const;
    static LibraryRow* add(LibraryRow& parent, Level level, const QString& title,
                           const QString& summary, const QString& path);

    std::unique_ptr<LibraryRow> m_root;
};

/// The library of scenarios with a search field.
class LibraryView final : public QWidget
{
    Q_OBJECT

public:
    explicit LibraryView(const common::theme::Theme& theme, QWidget* parent = nullptr);

    void show(std::vector<LessonGroup> shelves, const QStringList& recent);

    /// Marks the open file.
    void markOpenFile(const QString& path);
    void focusSearch();

    using QWidget::show;

signals:
    void fileChosen(const QString& path);
    /// Emitted just before fileChosen(), with the group in which the file was chosen.
    void groupChosen(const QString& id);

protected:
    /// Updates the row heights when the width changes, because the texts wrap.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void expandGroups();
    void showMarked();

    LibraryModel m_model;
    QSortFilterProxyModel m_filter;
    QLineEdit* m_search;
    QTreeView* m_tree;
    QString m_marked;
    QString m_group; ///< the group in which a file was last chosen
};

} // namespace lightcone::panels::library
