#include "views/window/commands/view_commands.h"

#include "views/window/lesson/lesson_stage.h"
#include "views/window/panels/panel_set.h"

#include <QActionGroup>
#include <QLocale>

namespace lightcone::window {

ViewCommands::ViewCommands(const WindowContext& shared, ActionRegistry& actions, PanelSet& panels,
                           QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_panels(panels)
    , m_window(window)
{
    actions.beginGroup(tr("View"));
    actions.add("palette", tr("Search commands…"), {Qt::CTRL | Qt::Key_K},
                [this] { emit paletteRequested(); });
    panels.addCommands(PanelCommand::Kind::Show);
    addLayout();
    addAppearance();
}

void ViewCommands::addLayout()
{
    auto& stage = m_panels.stage();
    m_actions
        .add("beside", tr("Lists beside the t&imeline"), {Qt::SHIFT | Qt::Key_F9},
             [&stage] { stage.setSplit(!stage.isSplit()); })
        ->setCheckable(true);
    connect(&stage, &Stage::arranged, this, [this, &stage] {
        m_actions["beside"]->setChecked(stage.isSplit());
        m_actions["beside"]->setEnabled(!m_panels.lesson().player().isNarrating());
    });
    m_panels.addCommands(PanelCommand::Kind::Toggle);
    m_actions.add("fill", tr("&Fill the window with this picture"), {Qt::Key_F9},
                  [&stage] { stage.toggleMaximized(); });
    m_actions.add("resetLayout", tr("&Reset the layout"), {}, [this] {
        m_shared.settings.forgetLayout();
        emit defaultLayoutRequested();
    });
    m_actions
        .add("present", tr("&Presentation mode"), {Qt::Key_F11},
             [this] { emit presentationToggled(); })
        ->setCheckable(true);
    auto* full = m_actions.add("fullScreen", tr("Full &screen"), {Qt::SHIFT | Qt::Key_F11}, [this] {
        m_window.setWindowState(m_window.windowState() ^ Qt::WindowFullScreen);
    });
    full->setCheckable(true);
}

void ViewCommands::addAppearance()
{
    auto* reduced = m_actions.add("reducedMotion", tr("Reduced &motion"), {}, [this] {
        const bool on = m_actions["reducedMotion"]->isChecked();
        m_shared.theme.setReducedMotion(on);
        m_shared.settings.setReducedMotion(on);
    });
    reduced->setCheckable(true);
    reduced->setChecked(m_shared.theme.reducedMotion());
    m_actions.add("largerText", tr("Larger text"),
                  {Qt::CTRL | Qt::Key_Plus, Qt::CTRL | Qt::Key_Equal},
                  [this] { emit textSizeChosen(1); });
    m_actions.add("smallerText", tr("Smaller text"), {Qt::CTRL | Qt::Key_Minus},
                  [this] { emit textSizeChosen(-1); });
    m_actions.add("systemText", tr("Text size: system default"), {Qt::CTRL | Qt::Key_0},
                  [this] { emit textSizeChosen(0); });
    const auto look = [this](const QString& id, const QString& text,
                             common::theme::ThemeMode mode) {
        auto* action = m_actions.add(id, text, {}, [this, mode] {
            m_shared.theme.setMode(mode);
            m_shared.settings.setMode(mode);
        });
        action->setCheckable(true);
        action->setChecked(m_shared.theme.mode() == mode);
        return action;
    };
    auto* looks = new QActionGroup(&m_window);
    looks->addAction(
        look("lookSystem", tr("Theme: system default"), common::theme::ThemeMode::System));
    looks->addAction(look("lookDark", tr("Theme: dark"), common::theme::ThemeMode::Dark));
    looks->addAction(look("lookLight", tr("Theme: light"), common::theme::ThemeMode::Light));
    const auto speak = [this](const QString& id, const QString& text, const QString& code) {
        auto* action = m_actions.add(id, text, {}, [this, code] { emit languageChosen(code); });
        action->setCheckable(true);
        action->setChecked(QLocale().name() == QLocale(code).name());
        return action;
    };
    auto* languages = new QActionGroup(&m_window);
    languages->addAction(speak("english", QStringLiteral("English"), QStringLiteral("en")));
    languages->addAction(speak("chinese", QStringLiteral("简体中文"), QStringLiteral("zh_CN")));
}

} // namespace lightcone::window
