#include "views/dialogs/connect/form_fields.h"

#include "views/common/run/protocol_translations.h"
#include "views/common/theme/theme.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace lightcone::dialogs::connect {

QFormLayout* FormFields::makeForm(QWidget& widget)
{
    auto* form = new QFormLayout(&widget);
    form->setContentsMargins(0, 0, 0, 0);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    return form;
}

QString FormFields::mnemonicTitle(const std::string& system, const std::string& title,
                                  QString& taken)
{
    auto english = QString::fromStdString(title);
    english.replace(0, 1, english.left(1).toUpper());
    auto shown = common::run::ProtocolTranslations::text(system, english.toStdString());
    for (const auto letter : std::as_const(english)) {
        if (letter.isLetter() && !taken.contains(letter, Qt::CaseInsensitive)) {
            taken += letter;
            return shown == english ? shown.insert(shown.indexOf(letter), u'&')
                                    : shown + QStringLiteral("(&%1)").arg(letter.toUpper());
        }
    }
    return shown;
}

QLineEdit* FormFields::addTextField(QFormLayout& form, const QString& title, const QString& hint,
                                    const char* name)
{
    auto* made = new QLineEdit(form.parentWidget());
    made->setObjectName(QLatin1String(name));
    made->setPlaceholderText(hint);
    form.addRow(title, made);
    return made;
}

QLineEdit* FormFields::addFileField(QFormLayout& form, const QString& title, const QString& filter,
                                    const char* name)
{
    auto* row = new QWidget(form.parentWidget());
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(common::theme::Space::small);
    auto* made = new QLineEdit(row);
    made->setObjectName(QLatin1String(name));
    auto* browse = new QToolButton(row);
    browse->setText(tr("…"));
    browse->setAccessibleName(tr("Choose a file"));
    line->addWidget(made, 1);
    line->addWidget(browse);
    auto* label = new QLabel(title, form.parentWidget());
    label->setBuddy(made);
    form.addRow(label, row);
    QObject::connect(browse, &QToolButton::clicked, made, [made, filter] {
        const auto path = QFileDialog::getOpenFileName(made, made->window()->windowTitle(),
                                                       QFileInfo(made->text()).path(), filter);
        if (!path.isEmpty()) {
            made->setText(path);
        }
    });
    return made;
}

QLineEdit* FormFields::addPemFileField(QFormLayout& form, const QString& title, const char* name)
{
    return addFileField(form, title, tr("Certificates and keys (*.pem *.crt *.key);;All files (*)"),
                        name);
}

InputError FormFields::missingFileError(std::initializer_list<QLineEdit*> paths)
{
    for (auto* field : paths) {
        const auto path = field->text().trimmed();
        if (!path.isEmpty() && !QFileInfo(path).isFile()) {
            return {tr("The file %1 does not exist.").arg(path), field};
        }
    }
    return {};
}

} // namespace lightcone::dialogs::connect
