#include "views/dialogs/general/system_consent.h"

#include "engine/modules/modules.h"
#include "engine/real/systems/module.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/native/open.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/program_dialogs.h"

#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace lightcone::dialogs::general {

struct SystemConsent
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::general::SystemConsent)

public:
    static QString whatStarts(const real::systems::SystemPlan& plan, bool isLesson)
    {
        QStringList files;
        for (const auto& file : plan.files) {
            files << quotedWithEscapes(file);
        }
        const auto starts = tr("Lightcone will start %n nodes on this computer, using %1", nullptr,
                               static_cast<int>(plan.nodes))
                                .arg(files.join(QStringLiteral(", ")));
        return isLesson
            ? tr("This lesson runs on a real %1 cluster for a few seconds, and then explains what "
                 "happened.")
                    .arg(q(plan.title))
                + QStringLiteral("\n\n") + starts
            : tr("This scenario runs on a real %1 cluster. Start it only if you trust the file.")
                    .arg(q(plan.title))
                + QStringLiteral("\n\n") + starts;
    }

    static QString whyNot(const scenario::parser::Scenario& scenario, const Error& error)
    {
        const auto module = modules::load<real::systems::Module>();
        const auto offers =
            module ? (*module)->supportedSystems() : std::vector<real::systems::SupportedSystem>();
        for (const auto& offer : offers) {
            QStringList packages;
            for (const auto& each : offer.missingPackages) {
                packages << q(each);
            }
            if (offer.card->id == scenario.cluster.protocol && !packages.isEmpty()) {
                return tr("%1 is not installed. To run this lesson here, install the package %2.")
                    .arg(q(offer.card->title), packages.join(QStringLiteral(", ")));
            }
        }
        return common::run::errorText(error);
    }

    static SystemOpener ask(const scenario::parser::Scenario& scenario, QWidget* parent)
    {
        const auto module = modules::load<real::systems::Module>();
        const auto plan = module ? (*module)->planSystem(scenario) : module.error();
        const auto lesson = session::realLessonAt(scenario.file);
        const bool reported =
            std::ranges::any_of(scenario.lines, [](const scenario::parser::Line& line) {
                return std::holds_alternative<scenario::parser::Say>(line.statement)
                    || std::holds_alternative<scenario::parser::Ask>(line.statement);
            });
        if (!plan && !lesson) {
            return [error = plan.error()](const Progress&) { return error; };
        }
        QMessageBox box(QMessageBox::NoIcon, tr("A real system"), {}, QMessageBox::Cancel, parent);
        box.setTextFormat(Qt::PlainText);
        box.setText(plan ? whatStarts(*plan, reported) : whyNot(scenario, plan.error()));
        box.button(QMessageBox::Cancel)->setText(tr("Cancel"));
        auto* start = plan ? box.addButton(tr("Run it here"), QMessageBox::AcceptRole) : nullptr;
        auto* show =
            lesson ? box.addButton(tr("Show a recording"), QMessageBox::AcceptRole) : nullptr;
        if (show != nullptr) {
            box.setDefaultButton(show);
        } else {
            box.setDefaultButton(QMessageBox::Cancel);
        }
        box.exec();
        if (show != nullptr && box.clickedButton() == show) {
            // Opening the lesson file, not the recording itself, applies the lesson's `stage`
            // lines.
            return [file = scenario.file](const Progress& progress) {
                return session::openFile(file, {}, progress);
            };
        }
        if (start == nullptr || box.clickedButton() != start) {
            return {};
        }
        return [hosted = *module, shown = *plan, reported](const Progress& progress) {
            return reported ? hosted->recordSystem(shown, progress) : hosted->startSystem(shown);
        };
    }
};

SystemOpener askToStartSystem(const scenario::parser::Scenario& scenario, QWidget* parent)
{
    return SystemConsent::ask(scenario, parent);
}

} // namespace lightcone::dialogs::general
