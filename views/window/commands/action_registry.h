#pragma once

#include "views/common/theme/theme.h"

#include <QAction>
#include <QHash>
#include <QKeySequence>
#include <QObject>
#include <QWidget>

#include <functional>
#include <vector>

namespace lightcone::window {

/// All commands of the window. Each has one action with its shortcut, for menus, buttons, keys and
/// the command palette.
class ActionRegistry final : public QObject
{
    Q_OBJECT

public:
    struct ActionGroup
    {
        QString title;
        std::vector<QAction*> actions;
    };

    ActionRegistry(const common::theme::Theme& theme, QWidget& window);

    /// Starts a group for the following actions; the keyboard help shows it.
    void beginGroup(const QString& title);

    QAction* add(const QString& id, const QString& text, const QList<QKeySequence>& keys,
                 std::function<void()> command, const QString& icon = {},
                 render::ColorRole color = render::ColorRole::Text);

    /// Makes these commands depend on a plug-in module. Until the module is available, they only
    /// report that it is missing.
    void requireModule(const char* module, std::initializer_list<const char*> ids);

    /// Enables an action, or disables it with the reason.
    void setEnabled(const QString& id, bool can, const QString& whyNot);

    /// Removes all other actions, with their shortcuts, from the menus and the palette until
    /// restoreAll().
    void keepOnly(const QStringList& ids);
    void restoreAll();

    [[nodiscard]] bool contains(const QString& id) const { return m_byId.contains(id); }
    [[nodiscard]] QAction* operator[](const QString& id) const;
    [[nodiscard]] const std::vector<ActionGroup>& groups() const { return m_groups; }

    /// Returns the action's text without its mnemonic and ellipsis.
    static QString plainText(const QAction& action);

private:
    static void updateTooltip(QAction& action);
    void paintIcons();

    struct ActionIcon
    {
        QAction* action;
        QString name;
        render::ColorRole color;
    };

    const common::theme::Theme& m_theme;
    QWidget& m_window;
    QHash<QString, QAction*> m_byId;
    QHash<QString, const char*> m_modules; ///< the module that each action needs, by action id
    std::vector<ActionGroup> m_groups;
    std::size_t m_group = 0; ///< the index of the current group
    std::vector<ActionIcon> m_icons;
};

} // namespace lightcone::window
