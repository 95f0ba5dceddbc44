#include "views/dialogs/general/logs_dialog.h"

#include "engine/core/output_file.h"
#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/ask_save_path.h"
#include "views/dialogs/general/program_dialogs.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QFileDialog>

#include <utility>

namespace lightcone::dialogs::general {

LogsDialog::LogsDialog(const QString& list, QString folder, QWidget* parent)
    : QDialog(parent)
    , m_folder(std::move(folder))
    , m_list(new QPlainTextEdit(list, this))
    , m_problem(new QLabel(this))
{
    setWindowTitle(tr("Open logs"));
    resize(640, 360);
    auto* hint = new QLabel(
        tr("One source per line: a file, a folder, or a node and the command that prints its log."),
        this);
    for (auto* label : {hint, m_problem}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_problem->setObjectName(QStringLiteral("problem"));
    m_problem->setProperty("kind", "small");
    m_problem->setProperty("tone", "bad");
    m_list->setAccessibleName(hint->text());
    m_list->setTabChangesFocus(true);
    m_list->setPlaceholderText(QStringLiteral(
        "/var/log/etcd\nn1 = ssh a journalctl -f -u etcd\nn2 = kubectl logs -f etcd-2"));
    auto* tools = new QHBoxLayout;
    const auto addTool = [&](const QString& text, auto act) {
        auto* button = new QPushButton(text, this);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, act);
        tools->addWidget(button);
        return button;
    };
    addTool(tr("&Add files…"),
            [this] { addPaths(QFileDialog::getOpenFileNames(this, windowTitle(), m_folder)); });
    addTool(tr("Add a fol&der…"), [this] {
        addPaths({QFileDialog::getExistingDirectory(this, windowTitle(), m_folder)});
    });
    tools->addStretch();
    m_save = addTool(tr("&Save the list…"), [this] { save(); });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_follow = buttons->addButton(tr("&Follow"), QDialogButtonBox::AcceptRole);
    m_read = buttons->addButton(tr("&Read once"), QDialogButtonBox::AcceptRole);
    m_follow->setObjectName(QStringLiteral("follow"));
    m_read->setObjectName(QStringLiteral("read"));
    auto* column = new QVBoxLayout(this);
    column->addWidget(hint);
    column->addWidget(m_list);
    column->addLayout(tools);
    column->addWidget(m_problem);
    column->addWidget(buttons);
    connect(m_follow, &QPushButton::clicked, this, [this] { done(Follow); });
    connect(m_read, &QPushButton::clicked, this, [this] { done(ReadOnce); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_list, &QPlainTextEdit::textChanged, this, &LogsDialog::validate);
    validate();
}

void LogsDialog::addPaths(const QStringList& paths)
{
    for (const auto& path : paths) {
        if (path.contains(u'\n') || QTextDocument(path).toPlainText() != path) {
            // The text after a line break in a file name could be interpreted as a command.
            m_problem->setText(tr("The file name %1 cannot be added, because it contains a line "
                                  "break or a special character.")
                                   .arg(quotedWithEscapes(path.toStdString())));
        } else if (!path.isEmpty()) {
            m_list->appendPlainText(path);
        }
    }
}

void LogsDialog::validate()
{
    const auto plan = modules::loaded<real::logs::Module>().parseFollowPlan(
        sourceList().toStdString(), m_folder.toStdString());
    m_plan = plan ? *plan : real::logs::FollowPlan{};
    m_problem->clear();
    QString error;
    if (!plan && !sourceList().trimmed().isEmpty()) {
        const auto why = common::run::errorMessage(plan.error());
        const auto line = plan.error().line;
        error = line == 0 ? why : tr("Line %1: %2").arg(line).arg(why);
    }
    common::run::setFieldError(*m_list, error);
    m_save->setEnabled(plan.has_value());
    m_follow->setEnabled(plan.has_value());
    m_read->setEnabled(plan && plan->commands.empty());
}

void LogsDialog::save()
{
    const auto path =
        exports::askSavePath(this, windowTitle(), m_folder + QStringLiteral("/logs.follow"),
                             tr("Lists of logs (*.follow)"));
    if (!path.isEmpty()) {
        const auto written = writeFile(path.toStdString(), sourceList().toStdString() + '\n');
        m_problem->setText(written ? QString() : common::run::errorText(written.error()));
    }
}

bool LogsDialog::confirmCommands(const QString& file, const real::logs::FollowPlan& plan,
                                 QWidget* parent)
{
    QStringList lines;
    for (const auto& command : plan.commands) {
        QStringList words{quotedWithEscapes(command.node) + u':',
                          quotedWithEscapes(command.program.file.string())};
        for (const auto& argument : command.program.arguments) {
            words << quotedWithEscapes(argument);
        }
        lines << words.join(u' ');
    }
    const auto wish =
        tr("%1 wants to start a program for each log (%2), in its own folder.")
            .arg(quotedWithEscapes(file.toStdString()), QString::number(lines.size()));
    return lines.isEmpty() || ConsentDialog(wish, lines.join(u'\n'), parent).exec() == Accepted;
}

} // namespace lightcone::dialogs::general
