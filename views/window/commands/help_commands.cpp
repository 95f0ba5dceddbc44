#include "views/window/commands/help_commands.h"

#include "views/dialogs/general/manual_viewer.h"
#include "views/window/parts/help.h"

#include <QMessageBox>

namespace lightcone::window {

HelpCommands::HelpCommands(const WindowContext& shared, ActionRegistry& actions, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_window(window)
{
    m_actions.beginGroup(tr("Help"));
    m_actions.add("contents", tr("&Manual"), {}, [this] {
        dialogs::general::showManual(m_shared.services.manual, QStringLiteral("start.md"),
                                     m_window);
    });
    m_actions.add("keys", tr("&Keyboard shortcuts"), {QKeySequence::HelpContents},
                  [this] { showShortcuts(); });
    m_actions.add("questions", tr("&Query language"), {Qt::SHIFT | Qt::Key_F1},
                  [this] { showQueryHelp(); });
    m_actions.add("about", tr("&About Lightcone"), {}, [this] { showAbout(); });
}

void HelpCommands::showShortcuts()
{
    auto* context = new ShortcutsDialog(m_shared.theme, m_actions, &m_window);
    context->show();
}

void HelpCommands::showQueryHelp()
{
    auto* context = new QueryHelpDialog(m_shared.theme, m_shared.run, &m_window);
    context->show();
}

void HelpCommands::showAbout()
{
    QMessageBox box(QMessageBox::NoIcon, tr("About Lightcone"), {}, QMessageBox::Ok, &m_window);
    box.setIconPixmap(m_window.windowIcon().pixmap(64, 64));
    box.setTextFormat(Qt::RichText);
    box.setText(
        tr("<b>Lightcone %1</b><p>An explorer for distributed protocols: click through a run, "
           "crash nodes, cut links, step back, branch, compare.</p>"
           "<p>GPL-3.0-or-later</p>")
            .arg(m_shared.services.version.toHtmlEscaped()));
    box.exec();
}

} // namespace lightcone::window
