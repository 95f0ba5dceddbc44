#include "views/window/commands/action_registry.h"

#include "engine/core/check.h"
#include "views/common/theme/text.h"
#include "views/window/parts/module_watch.h"

#include <QMessageBox>
#include <QRegularExpression>

#include <algorithm>

namespace lightcone::window {

ActionRegistry::ActionRegistry(const common::theme::Theme& theme, QWidget& window)
    : QObject(&window)
    , m_theme(theme)
    , m_window(window)
{
    connect(&theme, &common::theme::Theme::changed, this, &ActionRegistry::paintIcons);
}

void ActionRegistry::beginGroup(const QString& title)
{
    const auto known = std::ranges::find(m_groups, title, &ActionGroup::title);
    m_group = static_cast<std::size_t>(known - m_groups.begin());
    if (known == m_groups.end()) {
        m_groups.push_back({title, {}});
    }
}

QAction* ActionRegistry::add(const QString& id, const QString& text,
                             const QList<QKeySequence>& keys, std::function<void()> command,
                             const QString& icon, render::ColorRole color)
{
    auto* action = new QAction(text, this);
    action->setObjectName(id);
    action->setShortcuts(keys);
    connect(action, &QAction::triggered, this, [this, action, command = std::move(command)] {
        const auto* module = m_modules.value(action->objectName());
        if (const auto why = module != nullptr ? ModuleWatch::whyUnavailable(module) : QString();
            why.isEmpty()) {
            command();
        } else {
            QMessageBox::information(&m_window, plainText(*action), why);
        }
    });
    updateTooltip(*action);
    m_window.addAction(action);
    m_byId.insert(id, action);
    m_groups[m_group].actions.push_back(action);
    if (!icon.isEmpty()) {
        action->setIcon(m_theme.icon(icon, color));
        action->setIconVisibleInMenu(false);
        m_icons.push_back({action, icon, color});
    }
    return action;
}

void ActionRegistry::updateTooltip(QAction& action)
{
    const auto keys = action.shortcut().toString(QKeySequence::NativeText);
    const auto plain = plainText(action);
    action.setToolTip(keys.isEmpty() ? plain : QStringLiteral("%1 (%2)").arg(plain, keys));
}

void ActionRegistry::requireModule(const char* module, std::initializer_list<const char*> ids)
{
    for (const auto* id : ids) {
        m_modules.insert(QString::fromLatin1(id), module);
    }
}

void ActionRegistry::setEnabled(const QString& id, bool can, const QString& whyNot)
{
    auto* action = (*this)[id];
    action->setEnabled(can && whyNot.isEmpty());
    if (whyNot.isEmpty()) {
        updateTooltip(*action);
    } else {
        action->setToolTip(plainTooltip(whyNot));
    }
}

void ActionRegistry::keepOnly(const QStringList& ids)
{
    for (auto* action : std::as_const(m_byId)) {
        action->setVisible(ids.contains(action->objectName()));
    }
}

void ActionRegistry::restoreAll()
{
    keepOnly(m_byId.keys());
}

QAction* ActionRegistry::operator[](const QString& id) const
{
    auto* action = m_byId.value(id);
    check(action != nullptr, "an action of the window");
    return action;
}

QString ActionRegistry::plainText(const QAction& action)
{
    auto text = action.text();
    // Chinese menus put the mnemonic after the text: "打开(&O)…"
    static const QRegularExpression behind(QStringLiteral("\\(&\\w\\)"));
    text.remove(behind);
    text.remove(QLatin1Char('&'));
    if (text.endsWith(QStringLiteral("…"))) {
        text.chop(1);
    }
    return text;
}

void ActionRegistry::paintIcons()
{
    for (const auto& icon : m_icons) {
        icon.action->setIcon(m_theme.icon(icon.name, icon.color));
    }
}

} // namespace lightcone::window
